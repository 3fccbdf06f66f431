package dev.rensa.explorer.api;

import dev.rensa.explorer.api.query.ReorganisationReader;
import dev.rensa.explorer.api.query.Series;
import dev.rensa.explorer.api.query.Statistics;
import dev.rensa.explorer.api.view.ReorganisationInfo;
import dev.rensa.explorer.api.view.SeriesInfo;
import dev.rensa.explorer.api.view.StatsInfo;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** What happened: reorganisations, and figures over the last blocks. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class HistoryResource {

    private final ReorganisationReader reorganisations;
    private final Statistics statistics;
    private final Series series;

    HistoryResource(ReorganisationReader reorganisations, Statistics statistics, Series series) {
        this.reorganisations = reorganisations;
        this.statistics = statistics;
        this.series = series;
    }

    @GET
    @Path("reorganisations")
    @Operation(summary = "Reorganisations of all nodes, newest first")
    public ReorganisationInfo.ReorganisationPage listReorganisations(
            @QueryParam("after") @Schema(pattern = ReorganisationReader.CURSOR) @Nullable String after,
            @QueryParam("limit") @DefaultValue("25") @Min(1) @Max(100) int limit) {
        return reorganisations.page(after, limit);
    }

    @GET
    @Path("stats")
    @Operation(summary = "Figures over the newest blocks")
    public StatsInfo getStatistics(
            @QueryParam("blocks") @DefaultValue("1000") @Min(1) @Max(Statistics.MAX_BLOCKS) int blocks) {
        return statistics.over(blocks);
    }

    @GET
    @Path("series")
    @Operation(summary = "Statistics of the newest blocks over time, in at most 60 groups")
    public SeriesInfo getSeries(
            @QueryParam("blocks") @DefaultValue("120") @Min(1) @Max(Statistics.MAX_BLOCKS) int blocks) {
        return series.over(blocks);
    }

    @GET
    @Path("miners")
    @Operation(summary = "Who mined the newest blocks, most first; at most 100")
    public List<StatsInfo.MinerInfo> listMiners(
            @QueryParam("blocks") @DefaultValue("1000") @Min(1) @Max(Statistics.MAX_BLOCKS) int blocks) {
        return statistics.miners(blocks);
    }
}
