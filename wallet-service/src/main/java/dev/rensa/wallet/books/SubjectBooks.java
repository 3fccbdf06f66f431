package dev.rensa.wallet.books;

import dev.rensa.service.books.Posting;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.books.BookReader.OpenBook;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the figures of one subject from one state of the books. */
final class SubjectBooks {

    private final BookReader reader;
    private final Map<PublicKey, Integer> accounts;
    private final @Nullable AssetDefinition asset;

    SubjectBooks(BookReader reader, Map<PublicKey, Integer> accounts, @Nullable AssetDefinition asset) {
        this.reader = reader;
        this.accounts = accounts;
        this.asset = asset;
    }

    long balance(BookEnd end) {
        return sum(books(end.place(), end.timeMillis()));
    }

    StatementPage page(long fromMillis, BookEnd end, @Nullable StatementCursor after, int limit) {
        List<OpenBook> opening = booksAt(fromMillis, end);
        RowMerge merge = new RowMerge(reader, after == null ? opening : booksAfter(after), accounts, asset, end);
        List<StatementRow> rows = Stream.generate(merge::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .filter(row -> after == null
                        || row.atMillis() > after.atMillis()
                        || row.posting().place() > after.place())
                .limit(limit + 1L)
                .toList();
        if (rows.size() <= limit) {
            return new StatementPage(sum(opening), balance(end), end, rows, null);
        }
        StatementRow last = rows.get(limit - 1);
        StatementCursor next =
                new StatementCursor(last.atMillis(), last.posting().place(), end);
        return new StatementPage(sum(opening), balance(end), end, rows.subList(0, limit), next);
    }

    /** Whether the period may have more rows than a limit. Each lot counts as one that expires. */
    boolean exceeds(long fromMillis, BookEnd end, long limit) {
        long left = limit;
        for (OpenBook book : booksAt(fromMillis, end)) {
            left -= book.key().lastDay().isNever() ? 0 : 1;
            if (left >= 0 && book.nextPlace() < end.place()) {
                left -= reader.count(book, book.nextPlace(), end.place(), left + 1);
            }
        }
        return left < 0;
    }

    private List<OpenBook> booksAt(long timeMillis, BookEnd end) {
        return books(placeAt(timeMillis, end), Math.min(timeMillis, end.timeMillis()));
    }

    /** After an expiry, the merge starts with the first expiry of that day, and the page leaves out those that were shown. */
    private List<OpenBook> booksAfter(StatementCursor last) {
        long place =
                last.place() < StatementRow.EXPIRY_PLACES ? last.place() + 1 : placeAt(last.atMillis() + 1, last.end());
        return books(place, last.atMillis());
    }

    private long placeAt(long timeMillis, BookEnd end) {
        return reader.firstBlockFrom(timeMillis)
                .map(block -> Math.min(Posting.firstPlace(block.height()), end.place()))
                .orElse(end.place());
    }

    private List<OpenBook> books(long place, long timeMillis) {
        return asset == null
                ? reader.books(accounts.keySet(), null, Day.NEVER, place)
                : reader.books(accounts.keySet(), asset.id(), asset.dayAt(Math.max(0, timeMillis)), place);
    }

    private static long sum(List<OpenBook> books) {
        return books.stream().mapToLong(OpenBook::balance).reduce(0, Math::addExact);
    }
}
