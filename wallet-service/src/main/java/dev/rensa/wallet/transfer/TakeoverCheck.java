package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.node.ChainReader;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.UnknownHistoryException;
import java.util.List;
import java.util.Optional;

/**
 * Compares transfers with the chain that came from another replica, or whose blocks this one followed before it went on from
 * another one's list: the other one may have died before it saw the latest blocks, or slept through a reorganisation. For one
 * thread.
 */
final class TakeoverCheck {

    /** Transfers a round, so that a round ends. */
    private static final int MAX_A_ROUND = 500;

    private final TransferWriter desk;
    private final Heartbeat heartbeat;

    TakeoverCheck(TransferWriter desk, Heartbeat heartbeat) {
        this.desk = desk;
        this.heartbeat = heartbeat;
    }

    /**
     * Looks each one up on the chain. One that is in a block which is not followed stays in doubt: the node is about to leave
     * that block, or the next round follows it.
     */
    void compare(Network network, ChainReader chain, ChainFollower follower) {
        List<Transfer> adopted = WriterReplies.await(
                desk.with(network.hash(), ledger -> ledger.takenOver().unconfirmed()));
        for (Transfer transfer : adopted.subList(0, Math.min(adopted.size(), MAX_A_ROUND))) {
            heartbeat.beat();
            Optional<Place> place = place(transfer, chain);
            if (place.isPresent()
                    && !follower.stands(
                            place.get().position().height(),
                            place.get().position().hash())) {
                continue;
            }
            WriterReplies.await(desk.with(network.hash(), ledger -> {
                enter(ledger, transfer, place);
                ledger.takenOver().remove(transfer);
                ledger.commit();
                return true;
            }));
        }
    }

    private static Optional<Place> place(Transfer transfer, ChainReader chain) {
        Long height = transfer.height();
        BlockHash block = transfer.block();
        Transaction transaction = transfer.transaction();
        if (height != null
                && block != null
                && transaction != null
                && chain.hashAt(height).filter(block::equals).isPresent()) {
            return Optional.of(new Place(transaction, new Node.BlockPosition(height, block)));
        }
        try {
            return Place.of(transfer, chain);
        } catch (UnknownHistoryException e) {
            // It is under way until a node can tell: the caretaker asks again before it is given up.
            return Optional.empty();
        }
    }

    private static void enter(Ledger ledger, Transfer seen, Optional<Place> place) {
        Transfer current = ledger.current(seen.id());
        if (current == null || current.version() != seen.version()) {
            return;
        }
        boolean stays = place.isPresent() && place.get().position().hash().equals(current.block());
        if (current.state() == TransferState.MINED && !stays) {
            current = BlockEntry.sendBack(ledger, current);
        }
        if (current.state().isUnderWay() && place.isPresent()) {
            Node.BlockPosition position = place.get().position();
            BlockEntry.mined(ledger, current, place.get().transaction(), position.height(), position.hash());
        }
    }
}
