package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.NodeParameters.HexId;
import dev.rensa.protocol.api.TransactionProofView;
import dev.rensa.protocol.api.TransactionView;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Transactions that a node knows, mined or waiting. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface TransactionApi {

    @GET
    @Path("transactions/{id}")
    @Operation(summary = "A transaction, mined or waiting")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    TransactionView transaction(@PathParam("id") @HexId String id);

    @GET
    @Path("transactions/{id}/proof")
    @Operation(summary = "A Merkle proof that a block contains a transaction; verifying it needs only the header")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    TransactionProofView transactionProof(@PathParam("id") @HexId String id);

    @GET
    @Path("explain/transactions/{id}")
    @Operation(
            summary = "Why a transaction is not mined yet: its position by fee, what it waits for, or why it "
                    + "left the mempool")
    ExplanationView explainTransaction(@PathParam("id") @HexId String id);
}
