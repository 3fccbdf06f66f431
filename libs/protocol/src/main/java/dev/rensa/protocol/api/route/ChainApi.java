package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.BlockView;
import dev.rensa.protocol.api.ChainPage;
import dev.rensa.protocol.api.ForksView;
import dev.rensa.protocol.api.HeadersPage;
import dev.rensa.protocol.api.NodeParameters.BlockName;
import dev.rensa.protocol.api.NodeParameters.FirstHeight;
import dev.rensa.protocol.api.NodeParameters.PageSize;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** The chain of a node: blocks, headers and branches. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface ChainApi {

    /** A page also ends when it holds 5,000 transactions. */
    @GET
    @Path("chain")
    @Operation(summary = "A page of the canonical chain, ascending; without `from` the newest one")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    ChainPage chain(
            @QueryParam("from") @Min(0) @FirstHeight @Nullable Long from,
            @QueryParam("limit") @DefaultValue("20") @Min(1) @Max(100) @PageSize int limit);

    /**
     * Each block is the parent of the next, also when the chain is reorganised meanwhile. A page also ends at 4 MiB.
     * Above the tip the answer is 404.
     */
    @GET
    @Path("chain/raw")
    @Produces(NodeApi.PACKED)
    @Operation(summary = "A page of the canonical chain as packed blocks, starting at a height")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    byte[] rawChain(
            @QueryParam("from") @Min(0) @FirstHeight @DefaultValue("0") long from,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(1_000) @PageSize int limit);

    /**
     * A byte says whether the certificate of the last block follows (1) or not (0). Then come the blocks of
     * {@link #rawChain}, and none above the tip.
     */
    @GET
    @Path("chain/certified")
    @Produces(NodeApi.PACKED)
    @Operation(summary = "A page of packed blocks, with the certificate of the last one")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    byte[] certifiedChain(
            @QueryParam("from") @Min(0) @FirstHeight @DefaultValue("0") long from,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(1_000) @PageSize int limit);

    @GET
    @Path("headers")
    @Operation(summary = "A page of the canonical chain's headers, without bodies")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    HeadersPage headers(
            @QueryParam("from") @Min(0) @FirstHeight @Nullable Long from,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(2_000) @PageSize int limit);

    /** The block need not be on the canonical chain. */
    @GET
    @Path("blocks/{block}")
    @Operation(summary = "A block by hash, height or `tip`")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    BlockView block(@PathParam("block") @BlockName String block);

    /** Header, u32 count, transactions. */
    @GET
    @Path("blocks/{block}/raw")
    @Produces(NodeApi.PACKED)
    @Operation(summary = "The canonical bytes of a block")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    byte[] rawBlock(@PathParam("block") @BlockName String block);

    /** The canonical branch comes first. */
    @GET
    @Path("forks")
    @Operation(summary = "Tips of all known branches")
    ForksView forks();
}
