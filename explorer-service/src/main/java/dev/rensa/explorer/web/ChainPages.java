package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.BlockFinalityReader;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.HoldReader;
import dev.rensa.explorer.api.query.Inputs;
import dev.rensa.explorer.api.query.Search;
import dev.rensa.explorer.api.query.TraceReader;
import dev.rensa.explorer.api.view.BlockInfo;
import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.explorer.api.view.OperationInfo;
import dev.rensa.explorer.api.view.SearchInfo;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.api.view.TransactionTrace;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The pages of blocks and transactions, and the search that leads to them. */
@Path("/")
@Produces(MediaType.TEXT_HTML)
public class ChainPages {

    private static final Pattern HASH = Pattern.compile("[0-9a-fA-F]{64}");

    private final PageRenderer desk;
    private final ChainReader chain;

    private final TraceReader traces;
    private final Search search;
    private final BlockFinalityReader finality;
    private final Pictures pictures;
    private final HoldReader holds;

    ChainPages(
            PageRenderer desk,
            ChainReader chain,
            TraceReader traces,
            Search search,
            BlockFinalityReader finality,
            Pictures pictures,
            HoldReader holds) {
        this.holds = holds;
        this.desk = desk;
        this.chain = chain;

        this.traces = traces;
        this.search = search;
        this.finality = finality;
        this.pictures = pictures;
    }

    @GET
    @Path("blocks")
    public Response blocks(@Context HttpServerRequest request, @QueryParam("from") @Nullable String from) {
        return desk.page(request, "blocks", reader -> {
            List<BlockInfo> blocks = from == null ? chain.newestBlocks() : chain.blocksPage(Inputs.height(from));
            long highest = blocks.getFirst().height();
            long tip = chain.tipHeight();
            long newer = highest < tip ? Math.min(tip, highest + ChainReader.PAGE_BLOCKS) : -1;
            return Pages.blocks(blocks, newer, blocks.getLast().height() - 1, reader.ages());
        });
    }

    @GET
    @Path("block/{block}")
    public Response block(
            @Context HttpServerRequest request,
            @PathParam("block") String name,
            @QueryParam("start") @Nullable String start) {
        return desk.page(request, "blocks", reader -> {
            BlockInfo block = HASH.matcher(name).matches()
                    ? chain.block(Inputs.blockHash(name))
                    : chain.blockAt(Inputs.height(name));
            List<TransactionInfo> transactions =
                    chain.transactionsIn(BlockHash.fromHex(block.hash()), start == null ? 0 : Inputs.position(start));
            int first = transactions.isEmpty() ? 0 : position(transactions.getFirst());
            int next = first + transactions.size();
            return Pages.block(
                    block,
                    transactions,
                    first == 0 ? null : Math.max(0, first - ChainReader.TRANSACTIONS_PAGE),
                    next < block.transactionCount() ? next : null,
                    block.canonical() && block.confirmations() > 1,
                    block.isFinal() ? finality.find(block).orElse(null) : null,
                    reader.ages());
        });
    }

    @GET
    @Path("tx/{id}")
    public Response transaction(@Context HttpServerRequest request, @PathParam("id") String id) {
        return desk.page(request, "", reader -> {
            TransactionTrace trace = traces.trace(Inputs.transactionId(id));
            return Pages.transaction(
                    trace,
                    trace.transaction(),
                    holdState(trace.transaction()),
                    pictures.around(trace).orElse(null),
                    reader.ages());
        });
    }

    /** What became of the hold that a transaction's heading names. A final offer alone looks like a completed deal. */
    private @Nullable String holdState(@Nullable TransactionInfo transaction) {
        if (transaction == null || !transaction.status().confirmed()) {
            return null;
        }
        OperationInfo first = AssetFormats.digest(transaction).first();
        HoldInfo.HoldTermsInfo terms = first == null ? null : first.hold();
        if (first == null || terms == null) {
            return null;
        }
        return switch (first.kind()) {
            case "take" -> terms.price() == null ? "taken" : "exchanged";
            case "release" -> "released";
            default -> holds.state(terms.id()).orElse(null);
        };
    }

    /** One match leads straight to its page. */
    @GET
    @Path("search")
    public Response search(
            @Context HttpServerRequest request,
            @QueryParam("q") @Nullable String query,
            @QueryParam("after") @Nullable String after) {
        Reader reader = Reader.of(request);
        try {
            SearchInfo found = find(query, after);
            if (found.results().size() == 1 && !found.onlySimilar() && !found.incomplete() && after == null) {
                return PageRenderer.lead(found.results().getFirst().path()).build();
            }
            List<TransactionInfo> transactions = search.transactionsIn(found);
            List<SearchInfo.Match> others = found.results().stream()
                    .filter(match ->
                            transactions.stream().noneMatch(it -> it.id().equals(match.id())))
                    .toList();
            return desk.page(request, "", now -> Pages.search(found, others, transactions, after != null, now.ages()));
        } catch (ProblemException e) {
            return desk.problem(reader, "", e.problem());
        }
    }

    private SearchInfo find(@Nullable String query, @Nullable String after) {
        SearchInfo found = search.search(query, after);
        String english = SampleNames.inEnglish(found.query());
        return found.results().isEmpty() && !english.equals(found.query()) ? search.search(english, after) : found;
    }

    /** Serves a helpful error page for all other paths. */
    @GET
    @Path("{path: .+}")
    public Response nothingHere(@Context HttpServerRequest request, @PathParam("path") String path) {
        Problem problem = Problem.of(
                Response.Status.NOT_FOUND.getStatusCode(), "not-found", "There is nothing at /" + path + ".");
        return path.startsWith("api/")
                ? Response.status(problem.status())
                        .type(Problem.MEDIA_TYPE)
                        .entity(problem)
                        .build()
                : desk.problem(Reader.of(request), "", problem);
    }

    private static int position(TransactionInfo transaction) {
        Integer index = transaction.status().index();
        return index == null ? 0 : index;
    }
}
