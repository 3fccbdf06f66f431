package dev.rensa.client.event;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.http.StreamedLines;
import dev.rensa.client.http.WalletConnection;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The wallet's events in their order. After a broken connection it resumes where it was, so no event is lost or
 * repeated. Where the wallet cannot promise that, it sends a {@linkplain RensaEvent#isGap() gap}.
 *
 * <p>One thread reads it. Any thread may close it.
 */
public final class EventSubscription implements Iterable<RensaEvent>, AutoCloseable {

    /** The wallet sends a heartbeat every 15 s. Three missing ones mean that the connection is dead. */
    private static final Duration SILENCE = Duration.ofSeconds(45);

    private static final Duration FOREVER = Duration.ofSeconds(Long.MAX_VALUE);
    private static final int MAX_DATA_CHARS = 4 << 20;

    private final WalletConnection connection;
    private final HttpCall call;

    private volatile @Nullable StreamedLines lines;
    private volatile boolean closed;

    /** The id of the last block that was read; null before the first one. */
    private @Nullable String position;

    private RetryPauses silence = new RetryPauses(SILENCE);

    /** The pause that the last refusal of a connection asked for. It can outlast a call of {@link #next}. */
    private RetryPauses askedPause = new RetryPauses(Duration.ZERO);

    /** The fields of the block that is arriving. */
    private final Map<String, String> fields = new HashMap<>();

    /** An event that arrived while the stream was opened. */
    private @Nullable RensaEvent early;

    private EventSubscription(WalletConnection connection, EventSelection selection, @Nullable String after) {
        this.connection = connection;
        this.position = after;
        this.call = HttpCall.get("events")
                .query("types", String.join(",", selection.types()))
                .query("wallet", selection.walletId().orElse(null))
                .header("Accept", "text/event-stream, application/problem+json");
    }

    /**
     * Opens a stream. {@code Rensa.events} is the usual way. Every event after the return of this method is delivered.
     *
     * @param after the id of the last event that was processed; null for all from now on
     */
    public static EventSubscription open(
            WalletConnection connection, EventSelection selection, @Nullable String after) {
        EventSubscription events = new EventSubscription(connection, selection, after);
        try {
            events.start();
            return events;
        } catch (RuntimeException e) {
            events.close();
            throw e;
        }
    }

    /** The wallet's first block names the position. Without it, a reconnection would skip events silently. */
    private void start() {
        RetryPauses pauses = new RetryPauses(connection.retryTime());
        while (true) {
            try {
                RetryPauses time = new RetryPauses(SILENCE);
                // A proxy may send comments of its own first.
                while (readBlock(time.left())) {
                    early = takeEvent();
                    if (position != null) {
                        return;
                    }
                }
                throw broken(null);
            } catch (WalletUnavailableException e) {
                if (!pauses.pause(e.retryAfter())) {
                    throw e;
                }
            }
        }
    }

    /**
     * Waits for the next event, and reconnects meanwhile as often as necessary.
     *
     * @return nothing if the time has passed, the stream or its client is closed, or the thread is interrupted
     * @throws RefusalException if the wallet refuses the stream, for example after its key was revoked, or if
     *     the answer is no event stream
     */
    public Optional<RensaEvent> next(Duration limit) {
        RetryPauses time = new RetryPauses(limit);
        RensaEvent event = early;
        early = null;
        while (event == null && !isClosed()) {
            try {
                if (!askedPause.left().isZero()) {
                    if (!time.pause(Duration.ZERO)) {
                        break;
                    }
                } else if (readBlock(time.left())) {
                    event = takeEvent();
                } else if (time.left().isZero()) {
                    break;
                }
            } catch (WalletUnavailableException e) {
                askedPause = new RetryPauses(e.retryAfter());
                if (isClosed() || !time.pause(Duration.ZERO)) {
                    break;
                }
            } catch (IllegalStateException e) {
                // Another thread may have closed the client just before a reconnection.
                if (!isClosed()) {
                    throw e;
                }
            }
        }
        return Optional.ofNullable(event);
    }

    /** Where the stream is. Store it after you have processed an event, and resume there after a restart. */
    public String position() {
        // A gap that was not delivered yet must come again after a restart. No log contains this position.
        return early != null || position == null ? "unknown" : position;
    }

    /** The events until the stream is closed or the thread is interrupted. {@code hasNext} blocks. */
    @Override
    public Iterator<RensaEvent> iterator() {
        return Stream.generate(() -> next(FOREVER))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .iterator();
    }

    @Override
    public void close() {
        closed = true;
        StreamedLines open = lines;
        if (open != null) {
            open.close();
        }
    }

    private boolean isClosed() {
        return closed || connection.isClosed();
    }

    /** Reads up to an empty line. Returns false if the time passes first. */
    private boolean readBlock(Duration limit) {
        StreamedLines open = connected();
        RetryPauses time = new RetryPauses(limit);
        try {
            while (true) {
                Optional<String> line = open.next(Collections.min(List.of(time.left(), silence.left())));
                if (line.isEmpty()) {
                    if (silence.left().isZero()) {
                        throw broken(null);
                    }
                    return false;
                }
                silence = new RetryPauses(SILENCE);
                if (line.get().isEmpty()) {
                    return true;
                }
                addField(line.get());
            }
        } catch (IOException e) {
            throw broken(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw broken(e);
        }
    }

    private StreamedLines connected() {
        StreamedLines open = lines;
        if (open == null) {
            open = connection.lines(position == null ? call : call.header("Last-Event-ID", position));
            lines = open;
            silence = new RetryPauses(SILENCE);
            if (closed) {
                open.close();
            }
        }
        return open;
    }

    /** Drops the connection together with its unfinished block, which the wallet then sends again. */
    private WalletUnavailableException broken(@Nullable Exception cause) {
        StreamedLines open = lines;
        if (open != null) {
            open.close();
        }
        lines = null;
        fields.clear();
        return new WalletUnavailableException("the event stream of " + connection.url() + " is broken", "", cause);
    }

    private void addField(String line) throws IOException {
        String[] parts = line.split(": ?", 2);
        String value = parts.length == 2 ? parts[1] : "";
        if (parts[0].equals("id") || parts[0].equals("event")) {
            fields.put(parts[0], value);
        } else if (parts[0].equals("data")
                && fields.merge("data", value, (first, more) -> first + "\n" + more)
                                .length()
                        > MAX_DATA_CHARS) {
            throw new IOException("an event is too long");
        }
    }

    /** The event of the complete block; null for a heartbeat. */
    private @Nullable RensaEvent takeEvent() {
        String id = fields.getOrDefault("id", position);
        String data = "position".equals(fields.get("event")) ? "" : fields.getOrDefault("data", "");
        boolean gap = RensaEvent.GAP.equals(fields.get("event"));
        fields.clear();
        position = id;
        if (id == null || (data.isBlank() && !gap)) {
            return null;
        }
        return new RensaEvent(id, gap ? JsonObject.EMPTY.with("type", RensaEvent.GAP) : JsonObject.parse(data));
    }
}
