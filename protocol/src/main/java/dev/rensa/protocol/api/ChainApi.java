package dev.rensa.protocol.api;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** The chain of a node: blocks, headers and branches. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface ChainApi {

    /**
     * A page of the canonical chain in ascending height.
     *
     * @param from lowest height of the page; without it the newest page
     * @param limit 1 to 100 blocks; a page also ends when it holds 5,000 transactions
     */
    @GET
    @Path("chain")
    ChainPage chain(@QueryParam("from") @Nullable Long from, @QueryParam("limit") @DefaultValue("20") int limit);

    /**
     * Blocks of the canonical chain in their canonical bytes, one after another in ascending height: how a whole chain
     * is read fast. Each is the parent of the next, also when the chain is reorganised meanwhile.
     *
     * @param from lowest height; above the tip the answer is 404
     * @param limit 1 to 1,000 blocks; a page also ends with the block that takes it beyond 4 MiB
     */
    @GET
    @Path("chain/raw")
    @Produces(NodeApi.PACKED)
    byte[] rawChain(
            @QueryParam("from") @DefaultValue("0") long from, @QueryParam("limit") @DefaultValue("100") int limit);

    /**
     * A page of the canonical chain's headers in ascending height, without bodies.
     *
     * @param from lowest height of the page; without it the newest page
     * @param limit 1 to 2,000 headers
     */
    @GET
    @Path("headers")
    HeadersPage headers(@QueryParam("from") @Nullable Long from, @QueryParam("limit") @DefaultValue("100") int limit);

    /** A block, on the canonical chain or not, by its hash, its canonical height, or {@code tip}. */
    @GET
    @Path("blocks/{block}")
    BlockView block(@PathParam("block") String block);

    /** The canonical bytes of a block: header, u32 count, transactions. */
    @GET
    @Path("blocks/{block}/raw")
    @Produces(NodeApi.PACKED)
    byte[] rawBlock(@PathParam("block") String block);

    /** Tips of all branches known, the canonical one first. */
    @GET
    @Path("forks")
    ForksView forks();
}
