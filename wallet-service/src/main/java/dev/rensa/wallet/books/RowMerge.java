package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.books.BookReader.BookEntry;
import dev.rensa.wallet.books.BookReader.OpenBook;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Merges the entries of several books and the expiry of their lots into rows. It reads a book only when it is next. */
final class RowMerge {

    /** A read of a book doubles from the first size to the last, because most books have few entries. */
    private static final int FIRST_READ = 8;

    private static final int LARGEST_READ = 512;

    private final BookReader reader;
    private final BookEnd end;
    private final Queue<Source> byPlace = new PriorityQueue<>(Comparator.comparingLong(source -> source.nextPlace));
    private final Queue<Source> byExpiry = new PriorityQueue<>(
            Comparator.<Source>comparingLong(source -> source.endMillis).thenComparingInt(source -> source.account));
    private long balance;

    /** @param books at the start, without lots that have expired by then */
    RowMerge(
            BookReader reader,
            List<OpenBook> books,
            Map<PublicKey, Integer> accounts,
            @Nullable AssetDefinition asset,
            BookEnd end) {
        this.reader = reader;
        this.end = end;
        for (OpenBook book : books) {
            Day lastDay = book.key().lastDay();
            Source source = new Source(
                    book,
                    Objects.requireNonNull(accounts.get(book.key().account())),
                    asset == null || lastDay.isNever() ? Long.MAX_VALUE : asset.endMillis(lastDay));
            balance = Math.addExact(balance, book.balance());
            if (source.nextPlace < end.place()) {
                byPlace.add(source);
            }
            if (source.endMillis <= end.timeMillis()) {
                byExpiry.add(source);
            }
        }
    }

    /** The next row; empty after the last. */
    Optional<StatementRow> next() {
        Optional<StatementRow> row = Optional.empty();
        while (row.isEmpty() && !(byPlace.isEmpty() && byExpiry.isEmpty())) {
            Source moving = byPlace.peek();
            Source expiring = byExpiry.peek();
            boolean expiresFirst = moving == null
                    || (expiring != null && expiring.endMillis <= moving.head().atMillis());
            row = expiresFirst ? expire(byExpiry.remove()) : move(byPlace.remove());
        }
        return row;
    }

    private Optional<StatementRow> expire(Source lot) {
        long place = StatementRow.EXPIRY_PLACES + lot.account;
        Posting expiry = new Posting(place, lot.book.key(), EntryKind.EXPIRY, -lot.balance, null, null, "");
        return lot.balance == 0 ? Optional.empty() : Optional.of(row(lot, expiry, lot.endMillis - 1));
    }

    private Optional<StatementRow> move(Source source) {
        BookEntry entry = source.head();
        if (source.advance()) {
            byPlace.add(source);
        }
        // A genesis that was copied from another network can contain lots that have expired.
        return entry.atMillis() >= source.endMillis
                ? Optional.empty()
                : Optional.of(row(source, entry.posting(), entry.atMillis()));
    }

    private StatementRow row(Source source, Posting posting, long atMillis) {
        source.balance += posting.amount();
        balance = Math.addExact(balance, posting.amount());
        return new StatementRow(atMillis, source.account, posting, balance);
    }

    /** A book and the entries of it that are read but not merged yet. */
    private final class Source {
        private final OpenBook book;
        private final int account;
        private final long endMillis;
        private final Deque<BookEntry> waiting = new ArrayDeque<>();
        private long balance;
        private long nextPlace;
        private int readSize = FIRST_READ;
        private boolean mayHaveMore = true;

        Source(OpenBook book, int account, long endMillis) {
            this.book = book;
            this.account = account;
            this.endMillis = endMillis;
            this.balance = book.balance();
            this.nextPlace = book.nextPlace();
        }

        BookEntry head() {
            fill(nextPlace);
            return waiting.getFirst();
        }

        /** Drops the head, and returns whether another entry follows. */
        boolean advance() {
            fill(waiting.removeFirst().posting().place() + 1);
            nextPlace = waiting.isEmpty()
                    ? Long.MAX_VALUE
                    : waiting.getFirst().posting().place();
            return !waiting.isEmpty();
        }

        private void fill(long fromPlace) {
            if (waiting.isEmpty() && mayHaveMore) {
                waiting.addAll(reader.entries(book, fromPlace, end.place(), readSize));
                mayHaveMore = waiting.size() == readSize;
                readSize = Math.min(2 * readSize, LARGEST_READ);
            }
        }
    }
}
