package dev.rensa.protocol.api;

import dev.rensa.protocol.receipt.ReceiptDocument;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** The calls that a quorum network adds to {@link NodeApi}. On other networks every call is answered with 404. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface QuorumApi {

    /** The blocks that a page of certificates covers. A node has a certificate for at least one of so many blocks. */
    int MAX_CERTIFIED_BLOCKS = 2_000;

    /** The validators and their participation. */
    @GET
    @Path("validators")
    ValidatorsView validators();

    /** Lets this validator vote for the addition of a node. An administrative call. */
    @Administrative
    @PUT
    @Path("validators/{nodeKey}")
    CompletionStage<ValidatorsView> addValidator(
            @PathParam("nodeKey") String nodeKey, @QueryParam("force") @DefaultValue("false") boolean force);

    /** Lets this validator vote for the removal of a validator. An administrative call. */
    @Administrative
    @DELETE
    @Path("validators/{nodeKey}")
    CompletionStage<ValidatorsView> removeValidator(
            @PathParam("nodeKey") String nodeKey, @QueryParam("force") @DefaultValue("false") boolean force);

    /**
     * Lets this validator vote although it lacks votes that it may have cast. An administrative call, for a network
     * that has no quorum without it.
     */
    @Administrative
    @POST
    @Path("validators/resume")
    CompletionStage<ValidatorsView> resumeVoting();

    /**
     * The packed certificates that this node has for 2,000 blocks, by ascending height. A block without one is proven
     * by a later certificate.
     *
     * @param from height of the first of these blocks; above the tip the page is empty
     */
    @GET
    @Path("chain/certificates")
    @Produces(NodeApi.PACKED)
    byte[] certificates(@QueryParam("from") @DefaultValue("0") long from);

    /** A document that proves offline that a transaction is final. */
    @GET
    @Path("transactions/{id}/receipt")
    ReceiptDocument receipt(@PathParam("id") String id);
}
