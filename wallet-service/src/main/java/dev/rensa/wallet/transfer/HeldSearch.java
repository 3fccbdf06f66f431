package dev.rensa.wallet.transfer;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.node.ChainReader;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Searches the blocks since a backup for payments of held transfers that came from another replica. That replica's
 * progress is unknown, and this one read the blocks before it owned the transfers. Runs on the tracker thread.
 */
final class HeldSearch {

    /** Maximum number of blocks per round, which limits its duration. */
    private static final int MAX_BLOCKS_A_ROUND = 500;

    private final TransferWriter writer;
    private final TransferStore store;
    private final Heartbeat heartbeat;

    private @Nullable Wanted wanted;
    private long next;
    private long last;

    HeldSearch(TransferWriter writer, TransferStore store, Heartbeat heartbeat) {
        this.writer = writer;
        this.store = store;
        this.heartbeat = heartbeat;
    }

    /**
     * The target of the search.
     *
     * @param here changes when the lanes are claimed again, because blocks read in between were not checked for them
     */
    private record Wanted(UncheckedTransfers here, Set<TransferId> ids, Set<PublicKey> senders) {
        boolean covers(Wanted other) {
            return here == other.here && ids.containsAll(other.ids);
        }
    }

    /**
     * Searches the next blocks of the followed chain, if any transfers need it.
     *
     * @throws dev.rensa.wallet.node.UnknownHistoryException if no node has the next one: what is held stays held
     */
    void goOn(BlockHash network, ChainReader chain, ChainFollower follower) {
        Wanted current = wanted(network);
        if (current == null) {
            wanted = null;
            return;
        }
        if (wanted == null || !wanted.covers(current)) {
            wanted = current;
            next = store.heldFrom(network) + 1;
            last = follower.height();
        }
        long until = Math.min(last, next + MAX_BLOCKS_A_ROUND - 1);
        while (next <= until) {
            heartbeat.beat();
            Optional<Block> block = chain.block(next);
            if (block.isEmpty() || !follower.stands(block.get())) {
                // The chain changed during the read. The next round handles the change.
                return;
            }
            enter(network, block.get(), current);
            next++;
        }
        if (next > last) {
            WriterReplies.await(writer.with(network, ledger -> {
                current.here().searched(current.ids());
                return true;
            }));
        }
    }

    private @Nullable Wanted wanted(BlockHash network) {
        return WriterReplies.await(writer.with(network, ledger -> {
                    Set<TransferId> ids = ledger.unchecked().unsearched();
                    return ids.isEmpty()
                            ? Optional.<Wanted>empty()
                            : Optional.of(new Wanted(
                                    ledger.unchecked(),
                                    ids,
                                    ledger.open().stream()
                                            .filter(Transfer::isHeld)
                                            .map(Transfer::sender)
                                            .collect(Collectors.toUnmodifiableSet())));
                }))
                .orElse(null);
    }

    private void enter(BlockHash network, Block block, Wanted current) {
        if (block.transactions().stream().anyMatch(each -> current.senders().contains(each.sender()))) {
            WriterReplies.await(writer.with(network, ledger -> {
                BlockEntry.mine(ledger, block);
                ledger.commit();
                return true;
            }));
        }
    }
}
