package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;
import java.util.function.Consumer;

/**
 * Advances stored requests in separate commands. The client already has its response, which stays true if this fails.
 * {@link StalledTransferCheck} handles the rest.
 */
final class FollowUpCommands {

    /** Transfers that get nonces and signatures in one commit. Other commands run between these commits. */
    private static final int MAX_A_COMMIT = 512;

    private final TransferWriter writer;
    private final Consumer<List<Transfer>> broadcaster;

    FollowUpCommands(TransferWriter writer, Consumer<List<Transfer>> broadcaster) {
        this.writer = writer;
        this.broadcaster = broadcaster;
    }

    /** Schedules nonce assignment and signing. Runs on the writer thread. */
    void later(BlockHash network, List<Transfer> requested) {
        List<TransferId> ids = requested.stream().map(Transfer::id).toList();
        for (int from = 0; from < ids.size(); from += MAX_A_COMMIT) {
            List<TransferId> some = ids.subList(from, Math.min(ids.size(), from + MAX_A_COMMIT));
            var _ = writer.with(network, ledger -> {
                broadcaster.accept(ledger.advance(ledger.requested(some)));
                return true;
            });
        }
    }
}
