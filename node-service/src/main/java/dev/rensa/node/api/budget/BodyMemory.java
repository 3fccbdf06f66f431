package dev.rensa.node.api.budget;

import dev.rensa.service.limit.MinimumPace;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The memory shared by all request bodies. It is reserved as bytes arrive, so an idle client holds none. One address
 * can use at most half of it. Thread-safe.
 */
final class BodyMemory {

    /** The minimum speed of a body or response while other clients wait for its memory. */
    static final long MIN_BYTES_PER_SECOND = 256 * 1024;

    private static final long GRACE_MILLIS = 2_000;

    /** How long a rejected client counts as waiting. It is asked to retry after a second. */
    private static final long CROWDED_MILLIS = 2_000;

    private final long capacity;
    private final Map<String, Long> usedByAddress = new HashMap<>();
    private long used;
    private boolean refused;
    private long refusedMillis;

    BodyMemory(long capacity) {
        this.capacity = capacity;
    }

    /** Checks whether a transfer that holds this memory is fast enough. */
    static MinimumPace pace(long nowMillis) {
        return new MinimumPace(MIN_BYTES_PER_SECOND, GRACE_MILLIS, nowMillis);
    }

    /**
     * Whether enough memory is free. A refusal is recorded.
     *
     * @param address null for loopback, which all local clients share
     */
    synchronized boolean hasRoom(@Nullable String address, long bytes, long nowMillis) {
        boolean room = used + bytes <= capacity
                && (address == null || usedByAddress.getOrDefault(address, 0L) + bytes <= capacity / 2);
        if (!room) {
            refused = true;
            refusedMillis = nowMillis;
        }
        return room;
    }

    /** Takes memory if there is room. */
    synchronized boolean take(@Nullable String address, long bytes, long nowMillis) {
        boolean room = hasRoom(address, bytes, nowMillis);
        if (room) {
            book(address, bytes);
        }
        return room;
    }

    synchronized void giveBack(@Nullable String address, long bytes) {
        book(address, -bytes);
    }

    private void book(@Nullable String address, long bytes) {
        used += bytes;
        if (address != null) {
            usedByAddress.merge(address, bytes, (before, more) -> before + more == 0 ? null : before + more);
        }
    }

    /** Whether a request was refused recently. */
    synchronized boolean isCrowded(long nowMillis) {
        return refused && nowMillis - refusedMillis < CROWDED_MILLIS;
    }
}
