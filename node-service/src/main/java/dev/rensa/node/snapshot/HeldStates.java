package dev.rensa.node.snapshot;

import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps states readable while peers download them. With ten blocks per second the chain drops a state within minutes,
 * and a large ledger can take longer to download. Writer thread only, except for {@link #find}.
 */
final class HeldStates {

    /** Each state costs 2 MiB of memory, and disk space for the entries that were overwritten since. */
    static final int MAX_HELD = 4;

    /** A state is released after a period of this length without a request. */
    static final long PERIOD_MILLIS = 30_000;

    /** Two hours. A peer that never stops asking must not keep a state for ever. */
    static final int MAX_PERIODS = 240;

    private final Timers timers;
    private final Map<BlockHash, Held> held = new ConcurrentHashMap<>();

    private static final class Held {
        private final CheckpointState state;
        private boolean requested = true;
        private int periods;

        Held(CheckpointState state) {
            this.state = state;
        }
    }

    HeldStates(Timers timers) {
        this.timers = timers;
    }

    /** From any thread. */
    Optional<CheckpointState> find(BlockHash block) {
        return Optional.ofNullable(held.get(block)).map(it -> it.state);
    }

    /** Records a request. A download that has begun is not ended to make room for another. */
    void requested(CheckpointState state) {
        Held known = held.get(state.block());
        if (known != null) {
            known.requested = true;
        } else if (held.size() < MAX_HELD && state.hold()) {
            Held added = new Held(state);
            held.put(state.block(), added);
            endPeriod(added);
        }
    }

    private void endPeriod(Held it) {
        if (it.requested && it.periods++ < MAX_PERIODS) {
            it.requested = false;
            timers.after(PERIOD_MILLIS, () -> endPeriod(it));
        } else {
            held.remove(it.state.block());
            it.state.release();
        }
    }
}
