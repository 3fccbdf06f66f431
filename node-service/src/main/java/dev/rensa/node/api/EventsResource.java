package dev.rensa.node.api;

import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.service.http.PreferHeader;
import io.smallrye.mutiny.Multi;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** The node's events as they happen. */
@Path(NodeApi.EVENTS_PATH)
public class EventsResource {

    private static final String TYPE = "(block|reorganisation|transaction|peer|validator)";

    private final EventStream stream;

    EventsResource(EventStream stream) {
        this.stream = stream;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(summary = "Server-sent events: blocks, reorganisations, transactions, peers")
    @APIResponse(
            responseCode = "200",
            description = "A stream of events that lasts until the client disconnects",
            content =
                    @Content(
                            mediaType = MediaType.SERVER_SENT_EVENTS,
                            schema =
                                    @Schema(
                                            anyOf = {
                                                NodeEvent.BlockConnected.class,
                                                NodeEvent.Reorganisation.class,
                                                NodeEvent.TransactionChanged.class,
                                                NodeEvent.PeerChanged.class,
                                                NodeEvent.ValidatorChanged.class,
                                                NodeEvent.Gap.class
                                            })))
    public Multi<OutboundSseEvent> events(
            @Context Sse sse,
            @Context HttpServerRequest request,
            @QueryParam("types")
                    @Schema(
                            description = "Comma-separated event types; by default all",
                            pattern = "^" + TYPE + "(," + TYPE + ")*$",
                            examples = "block,reorganisation")
                    @Nullable
                    String types,
            @HeaderParam("Last-Event-ID")
                    @Schema(
                            description = "Id of the last event seen: the stream resumes after it",
                            examples = "1767225600000-42")
                    @Nullable
                    String lastId) {
        // A proxy such as nginx would keep events back until its buffer is full.
        request.response().putHeader("X-Accel-Buffering", "no");
        Set<EventType> wanted = EventType.parse(types);
        if (PreferHeader.value(request, "blocks").equals(Optional.of("certified")) && wanted.remove(EventType.BLOCK)) {
            wanted.add(EventType.CERTIFIED_BLOCK);
        }
        return stream.listen(wanted, lastId, () -> request.connection().close()).map(message -> message.toEvent(sse));
    }
}
