package dev.rensa.explorer.api.query;

import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import org.jspecify.annotations.Nullable;

/**
 * A posting with what the explorer shows beside it.
 *
 * @param atMillis the time of its block, or the last millisecond of a lot that expires
 * @param terms of the hold, if an operation on one has caused it
 * @param endsBlock whether it follows all other postings of its block, as the payer's side of a take does
 */
record DatedPosting(
        long atMillis, Posting posting, @Nullable HoldTerms terms, boolean endsBlock) {

    /** Null for an expiry at the end of a day. */
    @Nullable
    Long height() {
        return posting.kind() == EntryKind.EXPIRY && posting.transaction() == null ? null : posting.height();
    }
}
