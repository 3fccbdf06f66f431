package dev.rensa.wallet.books;

import dev.rensa.service.books.Posting;
import dev.rensa.wallet.transfer.FollowedBlock;
import org.jspecify.annotations.Nullable;

/**
 * The moment of a balance, or the end of a statement.
 *
 * @param place entries before it count
 * @param timeMillis lots that end up to this time have expired
 * @param anchor a block without which the figures would be different
 * @param isSettled whether a final block follows, so that the figures cannot change any more
 */
public record BookEnd(long place, long timeMillis, FollowedBlock anchor, boolean isSettled) {

    /** The last block that counts. It is not known for a past time, because not every block is stored. */
    public @Nullable Long height() {
        return place > Posting.firstPlace(anchor.height()) ? anchor.height() : null;
    }
}
