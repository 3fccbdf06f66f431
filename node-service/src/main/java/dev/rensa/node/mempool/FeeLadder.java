package dev.rensa.node.mempool;

import dev.rensa.node.mempool.FeeEstimate.Basis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.CoinTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Estimates fees. To be mined within n blocks, a transaction must outbid the one that is n blocks deep in the fee
 * order, and pay more than n recent full blocks required. Other senders count only with what {@link Selection} gives
 * them. Future arrivals are not predicted. Thread-safe.
 */
final class FeeLadder {

    /** The next block, within 5, within 20. */
    static final List<Integer> TARGETS = List.of(1, 5, RecentBlocks.MAX_BLOCKS);

    private final PoolIndex index;
    private final RecentBlocks recent;
    private final int blockBytes;

    FeeLadder(PoolIndex index, RecentBlocks recent, int blockBytes) {
        this.index = index;
        this.recent = recent;
        this.blockBytes = blockBytes;
    }

    /**
     * One estimate for each of {@link #TARGETS}.
     *
     * @param minimum by genesis
     * @param entry what the smallest transaction must pay to be accepted at the moment
     */
    List<FeeEstimate> estimate(Amount minimum, Amount entry) {
        List<FeeEstimate> estimates = new ArrayList<>();
        boolean isContested = true;
        for (int blocks : TARGETS) {
            // What fits into a few blocks also fits into more, so the mempool is walked to its end at most once.
            OptionalLong waiting = isContested ? rateThatOverflows(blocks) : OptionalLong.empty();
            isContested = waiting.isPresent();
            estimates.add(estimate(blocks, waiting, minimum, entry));
        }
        return estimates;
    }

    /** The rate of the first pending transaction for which these blocks have no room. */
    private OptionalLong rateThatOverflows(int blocks) {
        Selection.Demand demand = new Selection.Demand(blocks, blockBytes);
        for (PooledTransaction entry : index.byFee().values()) {
            if (entry.isPending()) {
                demand.add(entry.transaction().size(), entry.earlier());
                if (demand.roomBytes() < 0) {
                    return OptionalLong.of(entry.feeRate());
                }
            }
        }
        return OptionalLong.empty();
    }

    private FeeEstimate estimate(int blocks, OptionalLong waiting, Amount minimum, Amount entry) {
        OptionalLong mined = recent.rateThatWaited(blocks);
        long rate = Math.max(waiting.orElse(-1), mined.orElse(-1));
        long fee = rate < 0 ? 0 : FeeRate.feeAbove(rate, CoinTransaction.MIN_BYTES);
        Basis basis = waiting.orElse(-1) == rate ? Basis.MEMPOOL : Basis.RECENT_BLOCKS;
        if (entry.mon() > Math.max(fee, minimum.mon())) {
            return new FeeEstimate(blocks, perKib(entry.mon()), entry, Basis.ENTRY);
        }
        return fee <= minimum.mon()
                ? new FeeEstimate(blocks, 0, minimum, Basis.MINIMUM)
                : new FeeEstimate(blocks, rate + 1, Amount.ofMon(fee), basis);
    }

    private static long perKib(long fee) {
        return FeeRate.of(fee, CoinTransaction.MIN_BYTES);
    }
}
