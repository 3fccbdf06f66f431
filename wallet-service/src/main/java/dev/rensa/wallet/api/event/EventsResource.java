package dev.rensa.wallet.api.event;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;

import dev.rensa.service.http.event.SseMessage;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.mutiny.Multi;
import io.vertx.core.http.HttpServerResponse;
import jakarta.annotation.security.RolesAllowed;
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
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.ResponseHeader;
import org.jspecify.annotations.Nullable;

/** The stream of events about transfers and received payments. */
@Path("/events")
@Tag(name = "events")
public class EventsResource {
    private static final String NO_BUFFERING = "X-Accel-Buffering";

    private final StreamFilters filters;
    private final TransferStreams streams;
    private final EventPresenter presenter;
    private final Caller caller;
    private final RestoreReview review;

    EventsResource(
            TransferStreams streams,
            EventPresenter presenter,
            Caller caller,
            StreamFilters filters,
            RestoreReview review) {
        this.review = review;
        this.filters = filters;
        this.caller = caller;
        this.streams = streams;
        this.presenter = presenter;
    }

    @GET
    @Blocking
    @RolesAllowed("reader")
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @ResponseHeader(name = NO_BUFFERING, value = "no")
    @Operation(summary = "Streams all changes of transfers, received payments and balances as server-sent events")
    @APIResponse(
            responseCode = "200",
            description = "The events that `types` selects, and always `gap` and `position`. A position is that of"
                    + " this listener, so it skips no event",
            content =
                    @Content(
                            mediaType = MediaType.SERVER_SENT_EVENTS,
                            schema =
                                    @Schema(
                                            anyOf = {
                                                EventViews.TransferStepView.class,
                                                EventViews.ReceivedStepView.class,
                                                EventViews.EntryEventView.class,
                                                EventViews.DivergenceView.class,
                                                EventViews.ProposalEventView.class,
                                                EventViews.GapView.class
                                            })))
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-transfer")
    @APIResponse(responseCode = "503", description = "too-many-listeners")
    @RecoveryNeeds(NOT_FOUND)
    public Multi<OutboundSseEvent> streamEvents(
            @Context Sse sse,
            @Context HttpServerResponse response,
            @QueryParam("wallet") @Nullable String wallet,
            @QueryParam("transfer") @Nullable String transfer,
            @QueryParam("types")
                    @Schema(
                            description =
                                    "Names or types of events, separated by commas. The default is `transfer,received`, which has no assets",
                            minLength = 1,
                            examples = "received.final,transfer.failed")
                    @Nullable
                    String types,
            @QueryParam("after")
                    @Schema(
                            description =
                                    "The whole id of the last processed event, or 0 for the beginning. `Last-Event-ID` takes precedence. Without both, the stream begins now",
                            minLength = 1)
                    @Nullable
                    String after,
            @HeaderParam("Last-Event-ID") @Nullable String lastId) {
        TransferFeed.Filter filter = filters.read(wallet, transfer, types);
        String place = lastId == null ? after : lastId;
        EventPosition start = place == null ? streams.now(filter) : EventPosition.of(place);
        // A revived key can have opened its stream before the wallet has noticed the rollback.
        Caller.Session session = caller.isAdministratorOfSettings()
                ? caller.session()
                : caller.session().until(review::isOpen);
        Multi<TransferStreams.Line> lines = streams.open(filter, start, session);
        if (place == null) {
            greet(response, start);
            // The first line repeats the greeting, unless it is a gap.
            AtomicBoolean isFirst = new AtomicBoolean(true);
            lines = lines.filter(line -> !isFirst.getAndSet(false) || line.gap());
        }
        return lines.map(line -> write(sse, line));
    }

    /**
     * Sends the first id in one write with the headers. Quarkus would send the headers alone. A client that lost its
     * connection after them would have no id to resume from, and miss the payments until it reconnects.
     */
    private static void greet(HttpServerResponse response, EventPosition start) {
        var _ = response.setChunked(true)
                .putHeader(HttpHeaders.CONTENT_TYPE, MediaType.SERVER_SENT_EVENTS)
                .putHeader(NO_BUFFERING, "no")
                .write("id:" + start + "\nevent:position\ndata:{}\n\n");
    }

    private OutboundSseEvent write(Sse sse, TransferStreams.Line line) {
        String id = line.place().toString();
        if (line.gap()) {
            return SseMessage.gap(id, EventViews.GAP).toEvent(sse);
        }
        if (line.notice() == null) {
            return SseMessage.heartbeat(id).toEvent(sse);
        }
        return sse.newEventBuilder()
                .id(id)
                .name(line.notice().type().subject())
                .mediaType(MediaType.APPLICATION_JSON_TYPE)
                .data(EventViews.WalletEvent.class, presenter.step(line.notice()))
                .build();
    }
}
