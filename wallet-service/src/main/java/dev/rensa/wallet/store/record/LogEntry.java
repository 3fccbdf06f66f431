package dev.rensa.wallet.store.record;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.wallet.received.HoldIncome.Origin;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import org.jspecify.annotations.Nullable;

/** Names the step of a payment that an event announces. The event's content is derived from the payment's row. */
public sealed interface LogEntry {
    boolean ofAssets();

    /** Whether a release before 0.3 wrote the event. The id of such an event contains its time. */
    boolean hasTimedId();

    NoticeType type();

    /** A step in a transfer's history. */
    record Sent(TransferId id, int version, TransferState state, boolean ofAssets, boolean hasTimedId)
            implements LogEntry {
        public static Sent of(Transition step) {
            Transfer after = step.after();
            return new Sent(after.id(), after.version(), after.state(), after.order() instanceof Order.Assets, false);
        }

        @Override
        public NoticeType type() {
            return NoticeType.of(state, ofAssets);
        }
    }

    /**
     * A step of a received payment.
     *
     * @param origin null unless the event announces coins that a take has paid
     */
    record Received(
            BlockHash network,
            Hash id,
            ReceivedStep step,
            long atMillis,
            boolean ofAssets,
            boolean hasTimedId,
            @Nullable Origin origin)
            implements LogEntry {

        public Received(
                BlockHash network, Hash id, ReceivedStep step, long atMillis, boolean ofAssets, boolean hasTimedId) {
            this(network, id, step, atMillis, ofAssets, hasTimedId, null);
        }

        @Override
        public NoticeType type() {
            return NoticeType.of(step.state(), ofAssets);
        }
    }
}
