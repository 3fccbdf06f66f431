package dev.rensa.protocol.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Transactions that a node knows, mined or waiting. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface TransactionApi {

    /** A transaction, mined or in the mempool. */
    @GET
    @Path("transactions/{id}")
    TransactionView transaction(@PathParam("id") String id);

    /** Proof that a mined transaction is in a block, checkable with the block's header alone. */
    @GET
    @Path("transactions/{id}/proof")
    TransactionProofView transactionProof(@PathParam("id") String id);

    /**
     * Why a transaction is not mined yet, or where it is; also of one that left the mempool recently or is not known.
     */
    @GET
    @Path("explain/transactions/{id}")
    ExplanationView explainTransaction(@PathParam("id") String id);
}
