package dev.rensa.explorer.web;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** How long ago something was, seen from the moment at which a page is made. */
public final class Ages {

    private final long nowMillis;
    private final long aheadMillis;
    private final Locale locale;

    Ages(long nowMillis, long aheadMillis, Locale locale) {
        this.aheadMillis = aheadMillis;
        this.nowMillis = nowMillis;
        this.locale = locale;
    }

    /** The age in the largest unit that fits; a time in the future, from a clock ahead of ours, is just now. */
    public String of(long millis) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(nowMillis - millis);
        if (seconds < 1) {
            return text("justNow");
        }
        if (seconds < 60) {
            return text("secondsAgo", seconds);
        }
        if (seconds < 3_600) {
            return text("minutesAgo", seconds / 60);
        }
        return seconds < 86_400 ? text("hoursAgo", seconds / 3_600) : text("daysAgo", seconds / 86_400);
    }

    /** The age of a block's time, by the ledger's clock. */
    public String ofLedger(long millis) {
        return of(millis - aheadMillis);
    }

    private String text(String key, Object... arguments) {
        return PageRenderer.MESSAGES.text(locale, key, arguments);
    }
}
