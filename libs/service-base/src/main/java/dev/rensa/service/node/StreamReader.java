package dev.rensa.service.node;

import dev.rensa.protocol.api.NodeEvent;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps one event stream of a node open, on a thread of its own. */
public final class StreamReader {

    /** Delay before reconnecting. It is short, because resuming from the last position is cheap. */
    static final long RETRY_MILLIS = 1_000;

    private final NodeEventStream stream;
    private final String name;
    private final Consumer<NodeEvent> events;

    private volatile boolean open;
    private volatile long triedMillis = -RETRY_MILLIS;
    private volatile @Nullable Thread thread;

    public StreamReader(NodeEventStream stream, String name, Consumer<NodeEvent> events) {
        this.stream = stream;
        this.name = name;
        this.events = events;
    }

    public boolean isOpen() {
        return open;
    }

    /** Opens the stream unless it is open or was tried a moment ago. Called by one thread at a time. */
    public void openIfDue(long nowMillis) {
        if (thread == null && Math.abs(nowMillis - triedMillis) >= RETRY_MILLIS) {
            triedMillis = nowMillis;
            Thread reader = Thread.ofVirtual().name(name).unstarted(this::read);
            // Before it starts: a reader that fails at once clears the field itself.
            thread = reader;
            reader.start();
        }
    }

    private void read() {
        try {
            stream.read(() -> open = true, events);
        } catch (IOException e) {
            // Polling is the fall-back.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open = false;
            thread = null;
        }
    }

    public void stop() {
        Thread reader = thread;
        if (reader != null) {
            reader.interrupt();
        }
    }
}
