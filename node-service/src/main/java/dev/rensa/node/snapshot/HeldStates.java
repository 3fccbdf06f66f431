package dev.rensa.node.snapshot;

import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps states readable while peers or a backup download them. A busy chain drops a state within minutes, and
 * a large ledger can take longer to download. Writer thread only, except for finding a state.
 */
final class HeldStates {

    /** Each state costs 2 MiB of memory, and disk space for the entries that were overwritten since. */
    static final int MAX_HELD = 4;

    /** A state is released after this time without a request. Its roots take a minute on a poor line. */
    static final long PERIOD_MILLIS = 120_000;

    /** Two hours. A peer that never stops asking must not keep a state for ever. */
    static final int MAX_PERIODS = 60;

    /** Peers are remembered while they are away, or one could take another place with each connection. */
    private static final int MAX_PEERS = 1_024;

    private final Timers timers;
    private final Map<BlockHash, Held> held = new ConcurrentHashMap<>();

    private static final class Held {
        private final CheckpointState state;
        private final Set<NodeKey> peers = new HashSet<>();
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

    /** From any thread. */
    Optional<CheckpointState> findAt(long height) {
        return held.values().stream()
                .map(it -> it.state)
                .filter(state -> state.height() == height)
                .findFirst();
    }

    /**
     * Records a request. A download that has begun is not ended to make room for another. A peer holds only the state
     * that it asked for last, so that it cannot take all places.
     */
    void requested(NodeKey peer, CheckpointState state) {
        for (Held other : held.values()) {
            if (!other.state.block().equals(state.block()) && other.peers.remove(peer) && other.peers.isEmpty()) {
                release(other);
            }
        }
        Held known = held.get(state.block());
        if (known != null) {
            if (known.peers.size() < MAX_PEERS) {
                known.peers.add(peer);
            }
            known.requested = true;
        } else if (held.size() < MAX_HELD && state.hold()) {
            Held added = new Held(state);
            added.peers.add(peer);
            held.put(state.block(), added);
            endPeriod(added);
        }
    }

    /** The height of the oldest state that a peer downloads; the greatest long if there is none. */
    long lowestHeight() {
        return held.values().stream().mapToLong(it -> it.state.height()).min().orElse(Long.MAX_VALUE);
    }

    private void endPeriod(Held it) {
        if (it.requested && it.periods++ < MAX_PERIODS) {
            it.requested = false;
            timers.after(PERIOD_MILLIS, () -> endPeriod(it));
        } else {
            release(it);
        }
    }

    private void release(Held it) {
        if (held.remove(it.state.block(), it)) {
            it.state.release();
        }
    }
}
