package dev.rensa.explorer.api.query;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Puts the postings of a statement in order, adds them up, and keeps those of one page. */
final class StatementRows {

    /** A posting, and the balance after it. */
    record Row(DatedPosting dated, long balance) {}

    private final Deque<DatedPosting> expiries;
    private final List<DatedPosting> endOfBlock = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final long skipped;
    private final int limit;
    private long count;
    private long balance;

    /**
     * Begins with no row.
     *
     * @param expiries those that may fall among these rows, oldest first
     * @param skipped number of rows before the page
     * @param limit number of rows that the page can have
     */
    StatementRows(long opening, List<DatedPosting> expiries, long skipped, int limit) {
        this.balance = opening;
        this.expiries = new ArrayDeque<>(expiries);
        this.skipped = skipped;
        this.limit = limit;
    }

    /** Takes the postings oldest first. {@link #endBlock} must follow the last one of each block. */
    void add(DatedPosting dated) {
        expireUntil(dated.atMillis());
        if (dated.endsBlock()) {
            endOfBlock.add(dated);
        } else {
            keep(dated);
        }
    }

    void endBlock() {
        endOfBlock.forEach(this::keep);
        endOfBlock.clear();
    }

    /** Adds the expiries up to a time, and returns the page's rows. */
    List<Row> finish(long timeMillis) {
        endBlock();
        expireUntil(timeMillis);
        return rows;
    }

    /** The number of all rows so far, also of those before and after the page. */
    long count() {
        return count;
    }

    long balance() {
        return balance;
    }

    private void expireUntil(long timeMillis) {
        while (!expiries.isEmpty() && expiries.getFirst().atMillis() < timeMillis) {
            keep(expiries.removeFirst());
        }
    }

    private void keep(DatedPosting dated) {
        balance += dated.posting().amount();
        if (count++ >= skipped && rows.size() < limit) {
            rows.add(new Row(dated, balance));
        }
    }
}
