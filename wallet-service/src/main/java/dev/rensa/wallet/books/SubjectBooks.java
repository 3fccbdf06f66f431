package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.books.BookReader.OpenBook;
import dev.rensa.wallet.entry.Entry;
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

    /** What is on hold before a place. Points stay on hold after their lot has expired. */
    long held(long place) {
        return reader.held(accounts.keySet(), asset == null ? null : asset.id(), place);
    }

    StatementPage page(long fromMillis, BookEnd end, @Nullable StatementCursor after, int limit) {
        List<OpenBook> opening = booksAt(fromMillis, end);
        long openingHeld = held(placeAt(fromMillis, end));
        RowMerge merge = after == null
                ? new RowMerge(reader, opening, openingHeld, accounts, asset, end)
                : new RowMerge(
                        reader,
                        books(placeAfter(after), after.atMillis()),
                        held(placeAfter(after)),
                        accounts,
                        asset,
                        end);
        List<StatementRow> rows = Stream.generate(merge::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .filter(row -> after == null
                        || row.atMillis() > after.atMillis()
                        || row.posting().place() > after.place())
                .limit(limit + 1L)
                .toList();
        StatementCursor next = rows.size() <= limit
                ? null
                : new StatementCursor(
                        rows.get(limit - 1).atMillis(),
                        rows.get(limit - 1).posting().place(),
                        end);
        return new StatementPage(
                sum(opening),
                balance(end),
                openingHeld,
                held(end.place()),
                end,
                rows.subList(0, Math.min(limit, rows.size())),
                next);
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
    private long placeAfter(StatementCursor last) {
        return last.place() < Entry.EXPIRY_PLACES ? last.place() + 1 : placeAt(last.atMillis() + 1, last.end());
    }

    private long placeAt(long timeMillis, BookEnd end) {
        return reader.firstBlockFrom(timeMillis)
                .map(block -> Math.min(Posting.firstPlace(block.height()), end.place()))
                .orElse(end.place());
    }

    private List<OpenBook> books(long place, long timeMillis) {
        if (asset == null) {
            return reader.books(accounts.keySet(), null, Day.NEVER, place);
        }
        Day today = asset.dayAt(Math.max(0, timeMillis));
        return Stream.concat(
                        reader.books(accounts.keySet(), asset.id(), today, place).stream(),
                        reader.expiredWithHolds(accounts.keySet(), asset.id(), today, place).stream())
                .toList();
    }

    private static long sum(List<OpenBook> books) {
        return books.stream().mapToLong(OpenBook::balance).reduce(0, Math::addExact);
    }
}
