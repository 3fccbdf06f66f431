package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.List;

/**
 * Advances stored requests in separate commands. The client already has its response, which stays true if this fails.
 * {@code StalledTransferCheck} handles the rest.
 */
public final class FollowUpCommands {

    /** Transfers that get nonces and signatures in one commit. Other commands run between these commits. */
    private static final int MAX_PER_COMMIT = 512;

    private final TransferWriter writer;
    private final Outbox outbox;

    public FollowUpCommands(TransferWriter writer, Outbox outbox) {
        this.writer = writer;
        this.outbox = outbox;
    }

    /** Schedules nonce assignment and signing. Runs on the writer thread. */
    public void later(BlockHash network, List<Transfer> requested) {
        List<TransferId> ids = requested.stream().map(Transfer::id).toList();
        for (int from = 0; from < ids.size(); from += MAX_PER_COMMIT) {
            List<TransferId> some = ids.subList(from, Math.min(ids.size(), from + MAX_PER_COMMIT));
            var _ = writer.submit(network, state -> {
                outbox.add(state.sequencer().advance(state.open().requested(some)));
                return true;
            });
        }
    }
}
