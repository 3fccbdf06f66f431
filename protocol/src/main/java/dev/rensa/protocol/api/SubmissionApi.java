package dev.rensa.protocol.api;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Submits transactions to a node's mempool. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface SubmissionApi {

    /**
     * Submits a signed transaction; answers once this node's mempool has accepted or refused it.
     *
     * @param dryRun whether to only report the result, without adding or relaying the transaction
     */
    @POST
    @Path("transactions")
    @Consumes(MediaType.APPLICATION_JSON)
    CompletionStage<SubmissionView> submit(
            TransactionRequest transaction, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun);

    /** Submits a signed transaction in its canonical bytes. */
    @POST
    @Path("transactions")
    @Consumes(NodeApi.PACKED)
    CompletionStage<SubmissionView> submitRaw(
            byte[] transaction, @QueryParam("dryRun") @DefaultValue("false") boolean dryRun);

    /** Submits up to 10,000 transactions, a {@link TransactionRequest} a line; each is answered individually. */
    @POST
    @Path("transactions/batch")
    @Consumes(NodeApi.JSON_LINES)
    CompletionStage<BatchView> submitLines(byte[] lines);

    /** Submits up to 10,000 transactions in their canonical bytes; each is answered individually. */
    @POST
    @Path("transactions/batch")
    @Consumes(NodeApi.PACKED)
    CompletionStage<BatchView> submitPacked(byte[] transactions);
}
