package dev.rensa.service.http.event;

import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import org.jspecify.annotations.Nullable;

/**
 * A message to a client of an event stream.
 *
 * @param id the position from which the client can resume
 * @param name none for a heartbeat
 * @param text the event as JSON
 */
public record SseMessage(String id, @Nullable String name, String text) {

    /** Keeps the connection alive and carries the id. */
    public static SseMessage heartbeat(String id) {
        return new SseMessage(id, null, "{}");
    }

    /** Tells a client that it has missed events. */
    public static SseMessage gap(String id, String json) {
        return new SseMessage(id, "gap", json);
    }

    /** A heartbeat becomes the event {@code position}, because some clients drop an id that comes without data. */
    public OutboundSseEvent toEvent(Sse sse) {
        return sse.newEventBuilder()
                .id(id)
                .name(name == null ? "position" : name)
                .data(String.class, text)
                .build();
    }
}
