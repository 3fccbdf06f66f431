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
    static final int REPEAT_LOOKS = 60;

    private final Supplier<Optional<Trouble>> source;
    private final String over;
    private final int patienceLooks;
    private final Consumer<String> warnings;
    private final Consumer<String> news;
    private @Nullable Object told;
    private int looksSinceTold;
    private int looksInTrouble;

    /**
     * A problem.
     *
     * @param kind a different kind is logged immediately, so it must not contain changing figures
     * @param sentence what is wrong, and what to do
     */
    record Trouble(Object kind, String sentence) {}

    /**
     * Creates the log.
     *
     * @param patienceLooks how many consecutive checks must find a problem before it is logged
     * @param over called when the problem has ended
     */
    ConditionLog(
            Supplier<Optional<Trouble>> source,
            int patienceLooks,
            String over,
            Consumer<String> warnings,
            Consumer<String> news) {
        this.source = source;
        this.patienceLooks = patienceLooks;
        this.over = over;
        this.warnings = warnings;
        this.news = news;
    }

    /** To be called every few seconds. */
    void look() {
        Optional<Trouble> now = source.get();
        looksSinceTold++;
        looksInTrouble = now.isPresent() ? looksInTrouble + 1 : 0;
        if (now.isEmpty()) {
            if (told != null) {
                news.accept(over);
            }
            told = null;
        } else if (looksInTrouble >= patienceLooks
                && (!now.get().kind().equals(told) || looksSinceTold >= REPEAT_LOOKS)) {
            warnings.accept(now.get().sentence());
            told = now.get().kind();
            looksSinceTold = 0;
        }
    }
}
