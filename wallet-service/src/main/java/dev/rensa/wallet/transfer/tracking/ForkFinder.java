package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.Map;
import java.util.NavigableMap;

/** Finds the highest block that the wallet knows and a node has on its canonical chain. */
public final class ForkFinder {

    private final BlockHash network;
    private final ChainStore store;

    public ForkFinder(BlockHash network, ChainStore store) {
        this.network = network;
        this.store = store;
    }

    /** Returns that block. Block 0 is always one. */
    public FollowedBlock find(CanonicalChain chain, long tipHeight, NavigableMap<Long, BlockHash> followed) {
        FollowedBlock first = new FollowedBlock(0, network);
        FollowedBlock fork = chain.fork(first, tipHeight, height -> {
            Map.Entry<Long, BlockHash> entry = followed.floorEntry(height);
            return entry == null ? first : new FollowedBlock(entry.getKey(), entry.getValue());
        });
        Long next = followed.higherKey(fork.height());
        if (next == null) {
            return fork;
        }
        // The wallet keeps only the latest followed blocks, and a restored chain may end below them. Payments name
        // older blocks.
        return chain.fork(
                fork,
                Math.min(tipHeight, next - 1),
                height -> store.paymentBlockUpTo(network, height).orElse(fork));
    }

    /** Whether a chain that was found to fork there has another block at the height of a payment. */
    public boolean lacksPayment(FollowedBlock fork, long tipHeight) {
        return store.paymentBlockUpTo(network, tipHeight)
                .filter(paid -> paid.height() > fork.height())
                .isPresent();
    }
}
