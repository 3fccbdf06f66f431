package dev.rensa.explorer.api;

import dev.rensa.explorer.api.ChainParameters.HexHash;
import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.explorer.api.view.ArrivalsInfo;
import dev.rensa.explorer.api.view.ArrivalsInfo.Arrival;
import dev.rensa.explorer.api.view.ReplayInfo;
import dev.rensa.explorer.api.view.ReplayInfo.ReplayEvent;
import dev.rensa.explorer.history.HistoryStore;
import dev.rensa.explorer.history.PublishedEvent;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Serves the recorded history of events. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class ReplayResource {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final String CURSOR = "^[0-9]{1,18}-[0-9]{1,18}$";

    private final HistoryStore history;
    private final ChainReader chain;
    private final TreeTracker tree;
    private final NodeDirectory directory;

    ReplayResource(HistoryStore history, ChainReader chain, TreeTracker tree, NodeDirectory directory) {
        this.history = history;
        this.chain = chain;
        this.tree = tree;
        this.directory = directory;
    }

    @GET
    @Path("replay")
    @Operation(
            summary = "The events between two times, in publication order",
            description = "The first page starts with a snapshot of all heads and the events since that snapshot.")
    public ReplayInfo getReplay(
            @QueryParam("from") @Min(0) @Max(Inputs.MAX_NUMBER) @Nullable Long from,
            @QueryParam("to") @Min(0) @Max(Inputs.MAX_NUMBER) @Nullable Long to,
            @QueryParam("after") @Schema(pattern = CURSOR) @Nullable String after,
            @QueryParam("limit") @DefaultValue("1000") @Min(1) @Max(2_000) int limit) {

        long end = to == null ? System.currentTimeMillis() : to;
        long begin = from == null ? Math.max(0, end - HOUR_MILLIS) : from;
        if (begin > end) {
            throw new ProblemException(
                    ExplorerProblem.OUT_OF_RANGE,
                    "from must be between 0 and `to`, in milliseconds, not " + begin + " with `to` " + end + ".");
        }
        BlockHash network = chain.cursor().network();
        Optional<PublishedEvent> start = after == null ? history.keyframe(network, begin) : Optional.empty();
        long time = start.map(PublishedEvent::timeMillis).orElse(begin);
        long number = 0;
        if (after != null) {
            if (!after.matches(CURSOR)) {
                throw new ProblemException(
                        ExplorerProblem.INVALID_CURSOR, "after must be the `next` value of the previous page.");
            }
            String[] cursor = after.split("-", 2);
            time = Long.parseLong(cursor[0]);
            number = Long.parseLong(cursor[1]);
        }
        List<PublishedEvent> told = history.events(network, time, end, number, limit);
        String next = told.size() < limit
                ? null
                : told.getLast().timeMillis() + "-" + told.getLast().number();
        return new ReplayInfo(
                begin,
                end,
                history.oldestMillis(network).orElse(null),
                start.map(ReplayResource::event).orElse(null),
                told.stream().map(ReplayResource::event).toList(),
                next);
    }

    private static ReplayEvent event(PublishedEvent told) {
        return new ReplayEvent(told.timeMillis(), told.name(), told.json());
    }

    @GET
    @Path("block/{hash}/arrivals")
    @Operation(summary = "When each node that was watched took a block, on whatever branch, for its tip")
    public ArrivalsInfo getArrivals(@PathParam("hash") @HexHash BlockHash hash) {

        TreeBlock block = tree.snapshot()
                .block(hash)
                .or(() -> history.block(chain.cursor().network(), hash))
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.UNKNOWN_BLOCK,
                        "No arrival times are recorded for block " + hash
                                + ": no node was monitored at that time, or the block is too old."));
        Map<String, String> names = new HashMap<>();
        directory
                .views()
                .forEach(view -> view.report()
                        .ifPresent(report -> names.put(
                                report.status().nodeKey(), report.status().name())));
        long first = block.firstSeen().map(Map.Entry::getValue).orElse(0L);
        return new ArrivalsInfo(
                hash.toHex(),
                block.height(),
                block.arrivals().entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                        .map(arrival -> new Arrival(
                                arrival.getKey(),
                                names.get(arrival.getKey()),
                                arrival.getValue(),
                                arrival.getValue() - first))
                        .toList());
    }
}
