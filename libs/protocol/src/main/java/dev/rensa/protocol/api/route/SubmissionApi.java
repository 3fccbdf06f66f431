package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.NodeParameters.DryRun;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Submits transactions to a node's mempool. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface SubmissionApi {

    /** Answers once this node's mempool has accepted or refused the transaction. */
    @POST
    @Path("transactions")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Submit a signed transaction, as JSON or in its canonical bytes")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    @APIResponse(responseCode = "422")
    @APIResponse(responseCode = "429")
    CompletionStage<SubmissionView> submit(
            TransactionRequest transaction, @QueryParam("dryRun") @DefaultValue("false") @DryRun boolean dryRun);

    /** Submits a signed transaction in its canonical bytes. */
    @POST
    @Path("transactions")
    @Consumes(NodeApi.PACKED)
    CompletionStage<SubmissionView> submitRaw(
            byte[] transaction, @QueryParam("dryRun") @DefaultValue("false") @DryRun boolean dryRun);

    /** Takes a {@link TransactionRequest} a line; each is answered individually. */
    @POST
    @Path("transactions/batch")
    @Consumes(NodeApi.JSON_LINES)
    @Operation(summary = "Submit up to 10,000 transactions, as JSON lines or packed")
    @RequestBody(required = false)
    CompletionStage<BatchView> submitLines(byte[] lines);

    /** Submits up to 10,000 transactions in their canonical bytes; each is answered individually. */
    @POST
    @Path("transactions/batch")
    @Consumes(NodeApi.PACKED)
    CompletionStage<BatchView> submitPacked(byte[] transactions);
}
