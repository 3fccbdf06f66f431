package dev.rensa.node.quorum.time;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.HeadState;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.state.AssetState;
import java.util.List;
import java.util.function.LongPredicate;

/** Tells whether points expire between the head and a later time. Writer thread only. */
final class DuePoints implements LongPredicate {

    /** Bounds the writer's work. A ledger with more assets is assumed to have points that are due. */
    private static final int MAX_ASSETS = 100;

    /** The days of all assets end at whole minutes. */
    private static final long MINUTE_MILLIS = 60_000;

    private final ChainView chain;

    /** The head for which the two bounds hold. The question comes at every tick while the ledger waits. */
    private BlockHash head = BlockHash.ZERO;

    private long lastSafeMinute;
    private long firstDueMinute;

    DuePoints(ChainView chain) {
        this.chain = chain;
    }

    @Override
    public boolean test(long timeMillis) {
        if (chain.isImporting()) {
            return true;
        }
        if (!head.equals(chain.head().hash())) {
            head = chain.head().hash();
            lastSafeMinute = Long.MIN_VALUE;
            firstDueMinute = Long.MAX_VALUE;
        }
        long minute = timeMillis / MINUTE_MILLIS;
        if (minute > lastSafeMinute && minute < firstDueMinute) {
            if (chain.atHead(state -> areDue(state, timeMillis)).orElse(true)) {
                firstDueMinute = minute;
            } else {
                lastSafeMinute = minute;
            }
        }
        return minute >= firstDueMinute;
    }

    private static boolean areDue(HeadState state, long timeMillis) {
        long headMillis = state.head().header().timestampMillis();
        List<AssetState> assets = state.assets("", MAX_ASSETS + 1);
        return assets.size() > MAX_ASSETS
                || assets.stream()
                        .anyMatch(asset -> AssetCalendar.at(timeMillis, asset, state)
                                        .expired()
                                > AssetCalendar.at(headMillis, asset, state).expired());
    }
}
