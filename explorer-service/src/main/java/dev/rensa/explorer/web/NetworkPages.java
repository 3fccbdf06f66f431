package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.BlockFinalityReader;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.query.ReorganisationReader;
import dev.rensa.explorer.api.query.Series;
import dev.rensa.explorer.api.query.Statistics;
import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.StatsInfo;
import dev.rensa.explorer.api.view.StatusInfo;
import dev.rensa.explorer.traffic.SampleTraffic;
import dev.rensa.protocol.genesis.Genesis;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The network overview pages. They work without JavaScript, and errors are rendered as pages. */
@Path("/")
@Produces(MediaType.TEXT_HTML)
public class NetworkPages {

    /** Transactions on the first page. */
    private static final int LATEST = 8;

    /** Blocks counted for the figures on top: ten minutes at five seconds a block. */
    private static final int RECENT_BLOCKS = 120;

    /** How long nodes may lack a new block before the page says so. */
    private static final long PASSING_LAG_MILLIS = 3_000;

    private static final int REORGANISATIONS_PAGE = 25;

    private final PageRenderer desk;
    private final ChainReader chain;
    private final NetworkReader network;
    private final Statistics statistics;
    private final Series series;
    private final ReorganisationReader reorganisations;
    private final BlockFinalityReader finality;
    private final Pictures pictures;
    private final SampleTraffic traffic;

    NetworkPages(
            PageRenderer desk,
            ChainReader chain,
            NetworkReader network,
            Statistics statistics,
            Series series,
            ReorganisationReader reorganisations,
            BlockFinalityReader finality,
            Pictures pictures,
            SampleTraffic traffic) {
        this.desk = desk;
        this.chain = chain;
        this.network = network;
        this.statistics = statistics;
        this.series = series;
        this.reorganisations = reorganisations;
        this.finality = finality;
        this.pictures = pictures;
        this.traffic = traffic;
    }

    @GET
    public Response overview(@Context HttpServerRequest request) {
        return desk.page(request, "network", reader -> {
            StatusInfo status = network.status();
            AgreementInfo agreement = calm(network.agreement());
            boolean indexed = status.index().height() >= 0;
            return Pages.network(
                    status,
                    agreement,
                    pictures.map(),
                    indexed ? statistics.over(RECENT_BLOCKS) : null,
                    finality.usualLatencyMillis().orElse(null),
                    pictures.newest(agreement, List.of()),
                    traffic.info(),
                    indexed ? chain.latestTransactions(LATEST) : List.of(),
                    reader.ages());
        });
    }

    @GET
    @Path("tree")
    public Response tree(@Context HttpServerRequest request, @QueryParam("after") @Nullable String after) {
        return desk.page(request, "tree", reader -> {
            AgreementInfo agreement = calm(network.agreement());
            return Pages.tree(
                    agreement,
                    pictures.newest(agreement, List.of()),
                    reorganisations.page(after, REORGANISATIONS_PAGE),
                    reader.ages());
        });
    }

    @GET
    @Path("mempool")
    public Response mempool(@Context HttpServerRequest request) {
        return desk.page(
                request,
                "mempool",
                reader -> Pages.mempool(
                        NextBlock.of(network.mempool(), chain.maxBlockBytes()), network.fees(), reader.ages()));
    }

    @GET
    @Path("miners")
    public Response miners(
            @Context HttpServerRequest request, @QueryParam("blocks") @DefaultValue("1000") String blocks) {
        if (chain.genesis().flatMap(Genesis::quorum).isPresent()) {
            return PageRenderer.lead("/validators").build();
        }
        return desk.page(
                request,
                "miners",
                reader -> Pages.miners(
                        Inputs.blocks(blocks),
                        (int) Math.min(Inputs.blocks(blocks), chain.tipHeight()),
                        statistics.miners(Inputs.blocks(blocks)),
                        reader.ages()));
    }

    @GET
    @Path("charts")
    public Response charts(
            @Context HttpServerRequest request, @QueryParam("blocks") @DefaultValue("120") String blocks) {
        return desk.page(request, "charts", reader -> {
            int count = Inputs.blocks(blocks);
            StatsInfo stats = statistics.over(count);
            return Pages.charts(count, stats, series.over(count), reader.ages());
        });
    }

    /** Every block takes time to propagate, so only nodes that stay behind are reported. */
    static AgreementInfo calm(AgreementInfo agreement) {
        boolean passing = agreement.state().equals("lagging")
                && System.currentTimeMillis() - agreement.sinceMillis() < PASSING_LAG_MILLIS;
        return passing
                ? new AgreementInfo(
                        "one", agreement.sinceMillis(), agreement.lastCommon(), agreement.depth(), agreement.branches())
                : agreement;
    }
}
