package dev.rensa.node.api.budget;

import dev.rensa.service.limit.MinimumPace;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks the memory use and the speed of a request body that is being received. Thread-safe. */
final class ArrivingBody {

    /** The key in the request's context. */
    static final String KEY = ArrivingBody.class.getName();

    /** The base time allowance of every body. It ensures that no upload lasts for ever. */
    static final long BASE_TIMEOUT_MILLIS = 60_000;

    private final BodyMemory memory;
    private final @Nullable String address;
    private final LongSupplier clock;
    private final long begunMillis;

    private long heldBytes;
    private boolean gone;

    /** Null until reading starts. Waiting for a thread is not the client's fault. */
    private @Nullable MinimumPace pace;

    /**
     * Holds nothing yet.
     *
     * @param address the client's address; null for this machine itself
     * @param clock in milliseconds
     */
    ArrivingBody(BodyMemory memory, @Nullable String address, LongSupplier clock) {
        this.memory = memory;
        this.address = address;
        this.clock = clock;
        this.begunMillis = clock.getAsLong();
    }

    /** Called when reading starts. */
    synchronized void readingBegins() {
        pace = BodyMemory.pace(clock.getAsLong());
    }

    /** Reserves memory for bytes that were read. Returns false if none is left. */
    synchronized boolean arrived(long bytes) {
        if (gone || !memory.take(address, bytes, clock.getAsLong())) {
            return false;
        }
        heldBytes += bytes;
        return true;
    }

    /** Whether the client is too slow and should be disconnected. Call it periodically until the body is complete. */
    synchronized boolean isTooSlow() {
        long now = clock.getAsLong();
        if (now - begunMillis > BASE_TIMEOUT_MILLIS + heldBytes * 1_000 / BodyMemory.MIN_BYTES_PER_SECOND) {
            return true;
        }
        return pace != null && pace.isTooSlow(now, memory.isCrowded(now), heldBytes);
    }

    /** Releases the memory after the response or a disconnect. */
    synchronized void ended() {
        gone = true;
        memory.giveBack(address, heldBytes);
        heldBytes = 0;
    }
}
