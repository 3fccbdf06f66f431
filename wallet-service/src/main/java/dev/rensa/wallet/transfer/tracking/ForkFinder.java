package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.ReconciliationStore;
import java.util.Map;
import java.util.NavigableMap;

/** Finds the highest block that the wallet knows and a node has on its canonical chain. */
final class ForkFinder {

    private final BlockHash network;
    private final ReconciliationStore store;

    ForkFinder(BlockHash network, ReconciliationStore store) {
        this.network = network;
        this.store = store;
    }

    /** Returns that block. Block 0 is always one. */
    FollowedBlock find(CanonicalChain chain, long tipHeight, NavigableMap<Long, BlockHash> followed) {
        FollowedBlock fork = new FollowedBlock(0, network);
        for (Map.Entry<Long, BlockHash> entry :
                followed.subMap(0L, false, tipHeight, true).reversed().entrySet()) {
            FollowedBlock block = new FollowedBlock(entry.getKey(), entry.getValue());
            if (has(chain, block)) {
                fork = block;
                break;
            }
        }
        Long next = followed.higherKey(fork.height());
        return next == null || fork.height() == 0 ? fork : amongPayments(chain, fork, Math.min(tipHeight, next - 1));
    }

    /** Whether a chain that was found to fork there has another block at the height of a payment. */
    boolean lacksPayment(FollowedBlock fork, long tipHeight) {
        return store.paymentBlockUpTo(network, tipHeight)
                .filter(paid -> paid.height() > fork.height())
                .isPresent();
    }

    /**
     * The wallet keeps only the latest followed blocks, and a restored chain may end below them. Payments name older
     * blocks. A binary search among those finds the last payment that the chain still has.
     */
    private FollowedBlock amongPayments(CanonicalChain chain, FollowedBlock shared, long highest) {
        FollowedBlock fork = shared;
        long low = shared.height();
        long high = highest;
        while (low < high) {
            long middle = low + (high - low + 1) / 2;
            FollowedBlock paid = store.paymentBlockUpTo(network, middle).orElse(shared);
            if (paid.height() <= low) {
                low = middle;
            } else if (has(chain, paid)) {
                fork = paid;
                low = middle;
            } else {
                high = paid.height() - 1;
            }
        }
        return fork;
    }

    private static boolean has(CanonicalChain chain, FollowedBlock block) {
        return chain.hashAt(block.height()).filter(block.hash()::equals).isPresent();
    }
}
