package dev.rensa.node.app;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs a problem when it begins, periodically while it lasts, and when it ends. The problem is thus visible at the end
 * of a long log without flooding it. Not thread-safe.
 */
final class ConditionLog {

    /** The number of checks after which a lasting problem is logged again. */
    static final int REPEAT_CHECKS = 60;

    private final Supplier<Optional<Condition>> source;
    private final String resolvedMessage;
    private final int graceChecks;
    private final Consumer<String> warnings;
    private final Consumer<String> infos;
    private @Nullable Object loggedKind;
    private int checksSinceLogged;
    private int failedChecks;

    /**
     * A problem.
     *
     * @param kind a different kind is logged immediately, so it must not contain changing figures
     * @param sentence what is wrong, and what to do
     */
    record Condition(Object kind, String sentence) {}

    /**
     * Creates the log.
     *
     * @param graceChecks how many consecutive checks must find a problem before it is logged
     * @param resolvedMessage the message to log when the problem has ended
     */
    ConditionLog(
            Supplier<Optional<Condition>> source,
            int graceChecks,
            String resolvedMessage,
            Consumer<String> warnings,
            Consumer<String> infos) {
        this.source = source;
        this.graceChecks = graceChecks;
        this.resolvedMessage = resolvedMessage;
        this.warnings = warnings;
        this.infos = infos;
    }

    /** To be called every few seconds. */
    void check() {
        Optional<Condition> now = source.get();
        checksSinceLogged++;
        failedChecks = now.isPresent() ? failedChecks + 1 : 0;
        if (now.isEmpty()) {
            if (loggedKind != null) {
                infos.accept(resolvedMessage);
            }
            loggedKind = null;
        } else if (failedChecks >= graceChecks
                && (!now.get().kind().equals(loggedKind) || checksSinceLogged >= REPEAT_CHECKS)) {
            warnings.accept(now.get().sentence());
            loggedKind = now.get().kind();
            checksSinceLogged = 0;
        }
    }
}
