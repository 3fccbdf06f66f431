package dev.rensa.node.app;

import dev.rensa.node.sync.SyncProgress;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Logs progress periodically while the node catches up, and once when it is done. Not thread-safe. */
final class SyncLog {

    /** Catching up by fewer blocks than this is not logged. */
    private static final long FAR_BLOCKS = 100;

    private static final Logger LOG = Logger.getLogger(SyncLog.class);

    private final Supplier<SyncProgress> progress;
    private final LongSupplier trustedHeight;
    private final Supplier<Optional<String>> historyProblem;
    private Optional<String> belowTrustedBlock = Optional.empty();
    private Optional<String> gap = Optional.empty();
    private boolean catchingUp;
    private boolean withheld;

    SyncLog(Supplier<SyncProgress> progress, LongSupplier trustedHeight, Supplier<Optional<String>> historyProblem) {
        this.historyProblem = historyProblem;
        this.trustedHeight = trustedHeight;
        this.progress = progress;
    }

    void run() {
        SyncProgress now = progress.get();
        logWithheld(now);
        Optional<String> below = now.belowTrustedBlock(trustedHeight.getAsLong());
        if (!below.equals(belowTrustedBlock)) {
            below.ifPresent(LOG::info);
        }
        belowTrustedBlock = below;
        Optional<String> problem = historyProblem.get();
        if (!problem.equals(gap)) {
            problem.ifPresent(LOG::warn);
        }
        gap = problem;
        if (now.targetHeight() - now.height() > FAR_BLOCKS) {
            catchingUp = true;
            LOG.infof(
                    "Catching up: height %d of %d, headers to %d, %d transactions per second, %s left",
                    now.height(),
                    now.targetHeight(),
                    now.headerHeight(),
                    now.transactionsPerSecond(),
                    now.remainingMillis().isPresent()
                            ? duration(now.remainingMillis().getAsLong())
                            : "an unknown time");
        } else if (catchingUp && now.ready()) {
            catchingUp = false;
            LOG.infof("Caught up at height %d", now.height());
        }
    }

    private void logWithheld(SyncProgress now) {
        if (now.withheld() && !withheld) {
            LOG.warnf(
                    "Headers up to height %d have more work, but no peer delivers their blocks: the node "
                            + "continues at height %d",
                    now.headerHeight(), now.height());
        }
        withheld = now.withheld();
    }

    private static String duration(long millis) {
        Duration left = Duration.ofMillis(millis);
        return left.toHours() > 0
                ? "%s h %s min".formatted(left.toHours(), left.toMinutesPart())
                : "%s min %s s".formatted(left.toMinutes(), left.toSecondsPart());
    }
}
