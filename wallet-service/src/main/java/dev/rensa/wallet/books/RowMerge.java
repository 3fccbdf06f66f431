package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.books.BookReader.BookEntry;
import dev.rensa.wallet.books.BookReader.OpenBook;
import dev.rensa.wallet.entry.Entry;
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

/**
 * Makes the rows of a statement by a k-way merge of several books. A book has the entries of one account and one expiry
 * date, ordered by their place in the chain. No block records an expiry, so the merge adds a row when a lot with a
 * balance expires. Entries are loaded lazily, page by page.
 */
final class RowMerge {

    /** The page size doubles with each read of a book, because most books have few entries. */
    private static final int FIRST_PAGE_SIZE = 8;

    private static final int MAX_PAGE_SIZE = 512;

    private final BookReader reader;
    private final BookEnd end;
    private final Queue<BookCursor> byPlace = new PriorityQueue<>(Comparator.comparingLong(cursor -> cursor.nextPlace));
    private final Queue<BookCursor> byExpiry =
            new PriorityQueue<>(Comparator.<BookCursor>comparingLong(cursor -> cursor.endMillis)
                    .thenComparingInt(cursor -> cursor.account));
    private long balance;
    private long held;

    /** Takes the books with their balances at the start of the statement, and what is on hold then. */
    RowMerge(
            BookReader reader,
            List<OpenBook> books,
            long held,
            Map<PublicKey, Integer> accounts,
            @Nullable AssetDefinition asset,
            BookEnd end) {
        this.reader = reader;
        this.end = end;
        this.held = held;
        for (OpenBook book : books) {
            Day lastDay = book.key().lastDay();
            BookCursor cursor = new BookCursor(
                    book,
                    Objects.requireNonNull(accounts.get(book.key().account())),
                    BookRows.endMillis(asset, lastDay));
            balance = Math.addExact(balance, book.balance());
            if (cursor.nextPlace < end.place()) {
                byPlace.add(cursor);
            }
            if (cursor.endMillis <= end.timeMillis()) {
                byExpiry.add(cursor);
            }
        }
    }

    /** The next row; empty after the last. */
    Optional<StatementRow> next() {
        Optional<StatementRow> row = Optional.empty();
        while (row.isEmpty() && !(byPlace.isEmpty() && byExpiry.isEmpty())) {
            BookCursor nextEntry = byPlace.peek();
            BookCursor nextExpiry = byExpiry.peek();
            boolean expiresFirst = nextEntry == null
                    || (nextExpiry != null
                            && nextExpiry.endMillis <= nextEntry.head().atMillis());
            row = expiresFirst ? takeExpiry(byExpiry.remove()) : takeEntry(byPlace.remove());
        }
        return row;
    }

    private Optional<StatementRow> takeExpiry(BookCursor lot) {
        long place = Entry.EXPIRY_PLACES + lot.account;
        Posting expiry = Posting.of(place, lot.book.key(), EntryKind.EXPIRY, -lot.balance, 0);
        return lot.balance == 0 ? Optional.empty() : Optional.of(row(lot, expiry, lot.endMillis - 1));
    }

    private Optional<StatementRow> takeEntry(BookCursor cursor) {
        BookEntry entry = cursor.head();
        if (cursor.advance()) {
            byPlace.add(cursor);
        }
        return entry.posting()
                .countedAt(entry.atMillis(), cursor.endMillis)
                .map(posting -> row(cursor, posting, entry.atMillis()));
    }

    private StatementRow row(BookCursor cursor, Posting posting, long atMillis) {
        cursor.balance += posting.amount();
        balance = Math.addExact(balance, posting.amount());
        held = Math.addExact(held, posting.held());
        return new StatementRow(atMillis, cursor.account, posting, balance, held);
    }

    /** The position in one book, with the entries that are loaded but not merged yet. */
    private final class BookCursor {
        private final OpenBook book;
        private final int account;
        private final long endMillis;
        private final Deque<BookEntry> buffer = new ArrayDeque<>();
        private long balance;
        private long nextPlace;
        private int pageSize = FIRST_PAGE_SIZE;
        private boolean mayHaveMore = true;

        BookCursor(OpenBook book, int account, long endMillis) {
            this.book = book;
            this.account = account;
            this.endMillis = endMillis;
            this.balance = book.balance();
            this.nextPlace = book.nextPlace();
        }

        BookEntry head() {
            fill(nextPlace);
            return buffer.getFirst();
        }

        /** Drops the head, and returns whether another entry follows. */
        boolean advance() {
            fill(buffer.removeFirst().posting().place() + 1);
            nextPlace = buffer.isEmpty()
                    ? Long.MAX_VALUE
                    : buffer.getFirst().posting().place();
            return !buffer.isEmpty();
        }

        private void fill(long fromPlace) {
            if (buffer.isEmpty() && mayHaveMore) {
                buffer.addAll(reader.entries(book, fromPlace, end.place(), pageSize));
                mayHaveMore = buffer.size() == pageSize;
                pageSize = Math.min(2 * pageSize, MAX_PAGE_SIZE);
            }
        }
    }
}
