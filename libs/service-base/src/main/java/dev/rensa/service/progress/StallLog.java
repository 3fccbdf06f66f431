package dev.rensa.service.progress;

import dev.rensa.protocol.api.StalledTaskView;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Logs when a task stalls, and when it goes on. One thread at a time. */
final class StallLog {

    /** A lasting stall must be among the recent lines of the log. */
    static final Duration REMINDER = Duration.ofMinutes(5);

    private final Progress progress;
    private final Consumer<String> warning;
    private final Consumer<String> information;
    private final Map<String, Long> loggedMillis = new HashMap<>();

    StallLog(Progress progress, Consumer<String> warning, Consumer<String> information) {
        this.progress = progress;
        this.warning = warning;
        this.information = information;
    }

    void check() {
        long now = progress.nowMillis();
        Set<String> resumed = new HashSet<>(loggedMillis.keySet());
        for (StalledTaskView stalled : progress.stalled()) {
            resumed.remove(stalled.task());
            Long logged = loggedMillis.get(stalled.task());
            if (logged == null || now - logged >= REMINDER.toMillis()) {
                loggedMillis.put(stalled.task(), now);
                warning.accept("The task " + stalled.task() + " " + summary(stalled) + ": " + stalled.detail());
            }
        }
        loggedMillis.keySet().removeAll(resumed);
        resumed.forEach(task -> information.accept("The task " + task + " makes progress again"));
    }

    static String summary(StalledTaskView stalled) {
        return "has waited " + stalled.waitingMillis() / 1_000 + " s for the " + stalled.waitsFor();
    }
}
