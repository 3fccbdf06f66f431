package dev.rensa.wallet.books;

import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;

import org.jspecify.annotations.Nullable;

/**
 * One change of a balance.
 *
 * @param account index in the wallet
 * @param posting of an expiry, its place is above all real ones
 * @param balance of the whole statement after this row
 */
public record StatementRow(long atMillis, int account, Posting posting, long balance) {

    /** An expiry has the last millisecond of its day, and follows the blocks of that millisecond. */
    static final long EXPIRY_PLACES = 1L << 62;

    /** Null for an expiry. */
    public @Nullable Long height() {
        return posting.kind() == EntryKind.EXPIRY ? null : posting.height();
    }
}
