package dev.rensa.explorer.api.live;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.event.EventLimits;
import dev.rensa.service.http.event.ReplayStream;
import dev.rensa.service.http.event.SseMessage;
import dev.rensa.service.origin.SignInProxy;
import io.smallrye.mutiny.Multi;
import java.time.InstantSource;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Sends events to all clients and keeps recent ones for reconnects. Publishing never blocks. A client that does not
 * read is disconnected and resumes from its last event id.
 */
public final class LiveEvents {

    /** Events kept for clients that come back: half a minute of four nodes at a hundred blocks per second. */
    static final int MAX_KEPT = 20_000;

    /** Maximum number of clients at once. */
    static final int MAX_CLIENTS = 512;

    /** Types that clients get unless they choose. These are kept. */
    public static final Set<String> USUAL_TYPES = Set.of("block", "head", "tip", "reorganisation", "agreement", "node");

    /** All names of events. */
    public static final Set<String> TYPES = Stream.concat(USUAL_TYPES.stream(), Stream.of("arrival", "transaction"))
            .collect(Collectors.toUnmodifiableSet());

    /** Events are kept without clients too. Only their number is limited, because each is small. */
    private static final EventLimits LIMITS =
            new EventLimits(MAX_CLIENTS, MAX_KEPT, Long.MAX_VALUE, Long.MAX_VALUE, 10_000);

    private final ObjectMapper json;
    private final ReplayStream<String> clients;

    /** Some events before this one were missed; what they were is not known. */
    @Schema(maxProperties = 0)
    public record Gap() {}

    public LiveEvents(ObjectMapper json, InstantSource clock) {
        this.json = json;
        this.clients = new ReplayStream<>(LIMITS, clock, _ -> "{}");
        clients.keep(TYPES);
    }

    /**
     * Publishes an event to the subscribers of its type.
     *
     * @return the event, as JSON
     */
    public String publish(String name, Object data) {
        String text = text(data);
        clients.add(name, name, text);
        clients.deliver();
        return text;
    }

    /**
     * Sends an event only to clients that requested its type explicitly. These frequent events are not retained,
     * because they would evict events that clients must not miss.
     */
    public void flash(String name, Object data) {
        if (clients.hasClient(name)) {
            clients.addUnbuffered(name, name, text(data));
            clients.deliver();
        }
    }

    /** Keeps silent connections open, and ends old streams, so that any proxy checks its client's session again. */
    public void keepAlive() {
        clients.endOlderThan(SignInProxy.STREAM_LIFETIME.toMillis());
        clients.tick();
    }

    /** Ends all current and future streams. */
    public void close() {
        clients.close();
    }

    /** Returns the number of listeners. */
    public int clientCount() {
        return clients.clientCount();
    }

    /** Opens a stream, see {@link ReplayStream#open}. */
    public Multi<SseMessage> listen(Set<String> types, @Nullable String lastId, Runnable disconnect) {
        return clients.open(types, lastId, disconnect)
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.TOO_MANY_CLIENTS,
                        "The event stream has reached its client limit of " + MAX_CLIENTS + ". Try again later."));
    }

    String text(Object data) {
        try {
            return json.writeValueAsString(data);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialise an event", e);
        }
    }
}
