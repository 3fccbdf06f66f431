package dev.rensa.wallet.policy;

import dev.rensa.service.limit.BoundedMap;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;

/** A limit per name and time window. The window starts when the name is first used. Thread-safe. */
public final class Quota {

    /** Maximum number of names. An evicted name gets a full quota. */
    static final int MAX_NAMES = 50_000;

    private final long limit;
    private final long windowMillis;
    private final Clock clock;

    /** The least recently used entry is evicted first. Guarded by itself. */
    private final Map<String, Window> windows = BoundedMap.lru(MAX_NAMES);

    public Quota(long limit, Duration window, Clock clock) {
        this.limit = limit;
        this.windowMillis = window.toMillis();
        this.clock = clock;
    }

    /** Takes an amount of at least 0. Returns false and takes nothing if the remaining quota is too small. */
    public boolean take(String name, long amount) {
        long now = clock.millis();
        synchronized (windows) {
            Window window = windows.get(name);
            if (window == null || now - window.beganAt >= windowMillis) {
                window = new Window(now);
                windows.put(name, window);
            }
            if (amount > limit - window.taken) {
                return false;
            }
            window.taken += amount;
            return true;
        }
    }

    /** Refunds an unused amount, unless its window has ended. */
    public void giveBack(String name, long amount) {
        synchronized (windows) {
            Window window = windows.get(name);
            if (window != null) {
                window.taken = Math.max(0, window.taken - amount);
            }
        }
    }

    /** The limit per name and window. */
    public long limit() {
        return limit;
    }

    private static final class Window {
        private final long beganAt;
        private long taken;

        private Window(long beganAt) {
            this.beganAt = beganAt;
        }
    }
}
