package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.peer.link.Timers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Keeps the window of history, and lets the chain tidy its old blocks between other work. Writer thread only. */
public final class Pruner {

    private static final long IDLE_MILLIS = 2_000;

    /** The pause between two steps of a backlog. It leaves most of the writer's time to the consensus. */
    private static final long BUSY_MILLIS = 20;

    private final Chain chain;
    private final Optional<Duration> window;
    private final InstantSource clock;
    private final Timers timers;
    private final SnapshotServer server;

    private long lookedMillis;

    public Pruner(Chain chain, HistoryPolicy policy, InstantSource clock, Timers timers, SnapshotServer server) {
        this.chain = chain;
        this.window = policy.window();
        this.clock = clock;
        this.timers = timers;
        this.server = server;
    }

    /** Starts the periodic work. Call it once. */
    public void start() {
        if (chain.baseRules().isPresent()) {
            timers.after(IDLE_MILLIS, this::step);
        }
    }

    private void step() {
        if (chain.history().indexIssues()) {
            // No block is deleted before the sums per shop have it.
            timers.after(BUSY_MILLIS, this::step);
            return;
        }
        long now = clock.millis();
        if (window.isPresent() && Math.abs(now - lookedMillis) >= IDLE_MILLIS) {
            lookedMillis = now;
            // One wrong clock, the machine's or the ledger's, must not delete anything.
            long presentMillis = Math.min(now, chain.head().header().timestampMillis());
            chain.history().giveUpBefore(presentMillis - window.get().toMillis(), server.lowestNeeded());
        }
        timers.after(chain.history().step() ? BUSY_MILLIS : IDLE_MILLIS, this::step);
    }
}
