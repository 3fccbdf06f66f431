package dev.rensa.explorer.api;

import dev.rensa.explorer.api.live.LiveEvents;
import dev.rensa.explorer.api.live.LiveNetwork;
import dev.rensa.explorer.api.live.PropagationEvents;
import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.ReorganisationInfo;
import dev.rensa.service.http.ProblemException;
import io.smallrye.mutiny.Multi;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jboss.resteasy.reactive.ResponseHeader;
import org.jspecify.annotations.Nullable;

/** What happens in the network, as it happens. */
@Path("/api/events")
public class EventsResource {

    /** Names of events. */
    private static final String TYPE = "(agreement|arrival|block|head|node|reorganisation|tip|transaction)";

    private final LiveEvents live;

    EventsResource(LiveEvents live) {
        this.live = live;
    }

    @GET
    @Operation(summary = "Server-sent events about blocks and nodes")
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @APIResponse(
            responseCode = "200",
            description = "Events for two minutes. Then reconnect with `Last-Event-ID`",
            content =
                    @Content(
                            mediaType = MediaType.SERVER_SENT_EVENTS,
                            schema =
                                    @Schema(
                                            anyOf = {
                                                LiveNetwork.BlockEvent.class,
                                                LiveNetwork.HeadEvent.class,
                                                LiveNetwork.TipEvent.class,
                                                ReorganisationInfo.class,
                                                AgreementInfo.class,
                                                LiveNetwork.NodeChangeEvent.class,
                                                PropagationEvents.ArrivalEvent.class,
                                                PropagationEvents.TransactionSeenEvent.class,
                                                LiveEvents.Gap.class
                                            })))
    @ResponseHeader(name = "X-Accel-Buffering", value = "no")
    @ResponseHeader(name = HttpHeaders.CACHE_CONTROL, value = "no-store")
    public Multi<OutboundSseEvent> streamEvents(
            @Context Sse sse,
            @Context HttpServerRequest request,
            @QueryParam("types") @Schema(pattern = "^" + TYPE + "(," + TYPE + ")*$") @Nullable String types,
            @HeaderParam("Last-Event-ID") @Nullable String lastId) {
        return live.listen(parse(types), lastId, () -> request.connection().close())
                .map(message -> message.toEvent(sse));
    }

    private static Set<String> parse(@Nullable String types) {
        if (types == null) {
            return LiveEvents.USUAL_TYPES;
        }
        Set<String> wanted =
                Arrays.stream(types.split(",", -1)).map(String::strip).collect(Collectors.toSet());
        if (!LiveEvents.TYPES.containsAll(wanted)) {
            throw new ProblemException(
                    ExplorerProblem.INVALID_TYPES,
                    "types must contain only these event names: block, head, tip, reorganisation, agreement, "
                            + "node, arrival, transaction.");
        }
        return wanted;
    }
}
