package dev.rensa.node.app;

import dev.rensa.node.store.DiskErrors;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.Optional;
import java.util.function.Consumer;

/** Logs a standstill when it begins, when its code changes, and when it ends. Not thread-safe. */
final class StandstillLog {

    private final Consumer<String> warnings;
    private final Consumer<String> infos;
    private Optional<String> loggedCode = Optional.empty();

    StandstillLog(Consumer<String> warnings, Consumer<String> infos) {
        this.warnings = warnings;
        this.infos = infos;
    }

    /** To be called every few seconds. */
    void check(Optional<StandstillView> standstill) {
        Optional<String> code = standstill.map(StandstillView::code);
        if (!code.equals(loggedCode)) {
            standstill.ifPresentOrElse(
                    it -> warnings.accept(line(it)),
                    () -> infos.accept("The standstill (" + loggedCode.orElseThrow() + ") has ended"));
            loggedCode = code;
        }
    }

    /** The line for a failed start. It has a code if the disk is the cause. */
    static String ofFailedStart(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return DiskErrors.isUnwritable(failure)
                ? line(StandstillView.of(StandstillCode.CANNOT_WRITE, message))
                : message;
    }

    static String line(StandstillView standstill) {
        return "Standstill (" + standstill.code() + "): " + standstill.text();
    }
}
