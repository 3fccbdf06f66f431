package dev.rensa.protocol.api;

import dev.rensa.protocol.genesis.GenesisDocument;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;

/** The status and peers of a node, and the rules of its network. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface StatusApi {

    /** The status of the node. */
    @GET
    @Path("status")
    StatusView status();

    /**
     * Connected peers, and a page of every address known with the reason why it is or is not a peer.
     *
     * @param offset how many addresses to skip, from 0
     * @param limit 1 to 1,000
     */
    @GET
    @Path("peers")
    PeersView peers(
            @QueryParam("offset") @DefaultValue("0") int offset, @QueryParam("limit") @DefaultValue("1000") int limit);

    /** The rules of the network. */
    @GET
    @Path("genesis")
    GenesisDocument genesis();
}
