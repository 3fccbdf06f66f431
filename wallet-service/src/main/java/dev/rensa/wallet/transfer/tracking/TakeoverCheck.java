package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.UndecidedBlockException;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.List;
import java.util.Optional;

/**
 * Checks transfers against the chain after a takeover from another replica, which may have missed the latest blocks or
 * a reorganisation. It also finds the blocks of recognised transactions. Not thread-safe.
 */
final class TakeoverCheck {

    /** Maximum number of transfers per round, which limits its duration. */
    private static final int MAX_PER_ROUND = 500;

    private final TransferWriter writer;
    private final Task monitor;

    TakeoverCheck(TransferWriter writer, Task monitor) {
        this.writer = writer;
        this.monitor = monitor;
    }

    /**
     * Looks each one up on the chain. One that is in a block which is not followed stays unchecked: the node is about
     * to leave that block, or the next round follows it.
     */
    void compare(Network network, CanonicalChain chain, ChainFollower follower) {
        List<Transfer> adopted =
                writer.call(network.hash(), state -> state.unchecked().unconfirmed());
        for (Transfer transfer : adopted.subList(0, Math.min(adopted.size(), MAX_PER_ROUND))) {
            monitor.alive();
            Optional<MinedPosition> place;
            try {
                place = place(transfer, chain);
            } catch (UndecidedBlockException e) {
                continue;
            }
            if (place.isPresent()
                    && !follower.isCanonical(
                            place.get().position().height(),
                            place.get().position().hash())) {
                continue;
            }
            writer.run(network.hash(), state -> {
                apply(state, transfer, place, follower);
                state.unchecked().remove(transfer);
                state.journal().commit();
            });
        }
    }

    private static Optional<MinedPosition> place(Transfer transfer, CanonicalChain chain) {
        Long height = transfer.height();
        BlockHash block = transfer.block();
        Transaction transaction = transfer.transaction();
        if (height != null && block != null && transaction != null && chain.has(new FollowedBlock(height, block))) {
            return Optional.of(new MinedPosition(transaction, new Node.BlockPosition(height, block)));
        }
        try {
            return MinedPosition.of(transfer, chain);
        } catch (UnknownHistoryException e) {
            // It stays open until a node can answer. StalledTransferCheck asks again before ending it.
            return Optional.empty();
        }
    }

    private static void apply(WriterState state, Transfer seen, Optional<MinedPosition> place, ChainFollower follower) {
        TransferJournal journal = state.journal();
        Transfer current = journal.open().current(seen.id());
        if (current == null || current.version() != seen.version()) {
            return;
        }
        boolean stays = place.isPresent() && place.get().position().hash().equals(current.block());
        if (current.state() == TransferState.MINED && !stays) {
            current = BlockApplier.undoMining(journal, current);
        }
        if (current.state().isUnderWay() && place.isPresent()) {
            current = state.verdicts()
                    .mined(current, place.get().transaction(), place.get().block(), "");
        }
        if (current.state() == TransferState.MINED) {
            BlockApplier.finaliseConfirmed(journal, current, follower.height(), follower.confirmations());
        }
    }
}
