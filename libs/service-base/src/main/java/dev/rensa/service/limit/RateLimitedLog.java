package dev.rensa.service.limit;

import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A log for events that peers or clients can trigger. It writes a limited number of lines per minute and the rest at
 * debug level. The next line reports how many were suppressed. Thread-safe.
 */
public final class RateLimitedLog {

    private static final long WINDOW_NANOS = 60_000_000_000L;

    private final Logger log;
    private final int linesPerMinute;
    private long windowStartNanos;
    private int lines;
    private long leftOut;

    public RateLimitedLog(Logger log, int linesPerMinute) {
        this.log = log;
        this.linesPerMinute = linesPerMinute;
        this.windowStartNanos = System.nanoTime();
    }

    public void info(Supplier<String> sentence) {
        log(Logger.Level.INFO, sentence, null);
    }

    public void warn(Supplier<String> sentence) {
        log(Logger.Level.WARN, sentence, null);
    }

    public void error(Supplier<String> sentence) {
        log(Logger.Level.ERROR, sentence, null);
    }

    /** The same with the cause's stack trace. */
    public void error(Supplier<String> sentence, Throwable cause) {
        log(Logger.Level.ERROR, sentence, cause);
    }

    private void log(Logger.Level level, Supplier<String> sentence, @Nullable Throwable cause) {
        long suppressed = admit(System.nanoTime());
        if (suppressed < 0) {
            if (log.isDebugEnabled()) {
                log.debug(sentence.get(), cause);
            }
        } else if (suppressed == 0) {
            log.log(level, sentence.get(), cause);
        } else {
            log.log(level, sentence.get() + " (" + suppressed + " similar lines were suppressed)", cause);
        }
    }

    /** How many lines were left out before this one; negative if this one is left out too. */
    private synchronized long admit(long nowNanos) {
        if (nowNanos - windowStartNanos >= WINDOW_NANOS) {
            windowStartNanos = nowNanos;
            lines = 0;
        }
        if (lines >= linesPerMinute) {
            leftOut++;
            return -1;
        }
        lines++;
        long suppressed = leftOut;
        leftOut = 0;
        return suppressed;
    }
}
