package dev.rensa.explorer.api;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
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

    /**
     * Reorganisations of all nodes, newest first.
     *
     * @param after {@code next} of the previous page
     * @param limit 1 to 100
     */
    @GET
    @Path("reorganisations")
    public ReorganisationInfo.Page reorganisations(
            @QueryParam("after") @Nullable String after,
            @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            format = "int32",
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "25"))
                    @QueryParam("limit")
                    @DefaultValue("25")
                    String limit) {
        return reorganisations.page(after, Inputs.whole("limit", limit, 1, ReorganisationReader.MAX_PAGE));
    }

    /**
     * Figures over the newest blocks.
     *
     * @param blocks how many, 1 to 10,000
     */
    @GET
    @Path("stats")
    public StatsInfo stats(
            @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            format = "int32",
                                            minimum = "1",
                                            maximum = "10000",
                                            defaultValue = "1000"))
                    @QueryParam("blocks")
                    @DefaultValue("1000")
                    String blocks) {
        return statistics.over(Statistics.requireBlocks(blocks));
    }

    /**
     * Statistics of the newest blocks over time, in at most 60 groups.
     *
     * @param blocks how many, 1 to 10,000
     */
    @GET
    @Path("series")
    public SeriesInfo series(
            @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            format = "int32",
                                            minimum = "1",
                                            maximum = "10000",
                                            defaultValue = "120"))
                    @QueryParam("blocks")
                    @DefaultValue("120")
                    String blocks) {
        return series.over(Statistics.requireBlocks(blocks));
    }

    /** Who mined the newest blocks, most first; at most 100. */
    @GET
    @Path("miners")
    public List<StatsInfo.MinerInfo> miners(
            @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            format = "int32",
                                            minimum = "1",
                                            maximum = "10000",
                                            defaultValue = "1000"))
                    @QueryParam("blocks")
                    @DefaultValue("1000")
                    String blocks) {
        return statistics.miners(Statistics.requireBlocks(blocks));
    }
}
