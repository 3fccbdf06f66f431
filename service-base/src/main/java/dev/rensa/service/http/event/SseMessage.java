package dev.rensa.service.http.event;

import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import org.jspecify.annotations.Nullable;

/**
 * A message to a client of an event stream.
 *
 * @param id the position from which the client can resume
 * @param name none for a comment
 * @param text the event as JSON, or the comment
 */
public record SseMessage(String id, @Nullable String name, String text) {

    /** A comment that keeps the connection alive and carries the id. */
    public static SseMessage heartbeat(String id) {
        return new SseMessage(id, null, "events follow");
    }

    /** Tells a client that it has missed events. */
    public static SseMessage gap(String id, String json) {
        return new SseMessage(id, "gap", json);
    }

    public OutboundSseEvent toEvent(Sse sse) {
        OutboundSseEvent.Builder event = sse.newEventBuilder().id(id);
        return name == null
                ? event.comment(text).build()
                : event.name(name).data(String.class, text).build();
    }
}
