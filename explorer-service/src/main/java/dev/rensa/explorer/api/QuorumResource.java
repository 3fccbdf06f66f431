package dev.rensa.explorer.api;

import dev.rensa.explorer.api.ChainParameters.HexHash;
import dev.rensa.explorer.api.query.BlockFinalityReader;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.ValidatorsReader;
import dev.rensa.explorer.api.view.FinalityInfo;
import dev.rensa.explorer.api.view.ValidatorsInfo;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.ReceiptDocument;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Validators, final blocks and receipts of quorum networks, and the genesis of any network. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class QuorumResource {

    private final ValidatorsReader validators;
    private final BlockFinalityReader finality;
    private final ChainReader chain;

    QuorumResource(ValidatorsReader validators, BlockFinalityReader finality, ChainReader chain) {
        this.validators = validators;
        this.finality = finality;
        this.chain = chain;
    }

    @GET
    @Path("validators")
    @Operation(summary = "The validators and their participation, merged from all nodes")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404", description = "Blocks are mined on this network: it has no validators.")
    public ValidatorsInfo getValidators() {
        return validators.validators();
    }

    @GET
    @Path("block/{hash}/finality")
    @Operation(summary = "Who proposed a block and who voted for it")
    public FinalityInfo getFinality(@PathParam("hash") @HexHash BlockHash hash) {
        return finality.finality(hash);
    }

    @GET
    @Path("tx/{id}/receipt")
    @Operation(summary = "A document that proves offline that a transaction is final")
    @APIResponseSchema(ReceiptDocument.class)
    public Response getReceipt(@PathParam("id") @HexHash TransactionId id) {
        // A receipt has one form, which another JSON writer might change.
        String receipt = finality.receipt(id).toJson();
        return Response.ok(receipt, MediaType.APPLICATION_JSON_TYPE)
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"receipt-" + id + ".json\"")
                .build();
    }

    @GET
    @Path("genesis")
    @Operation(summary = "The genesis document of the network that is followed")
    @APIResponseSchema(GenesisDocument.class)
    public Response getGenesis(@Context Request request) {
        return Cached.untilTipChanges(
                request,
                chain.cursor().network().toHex(),
                () -> GenesisDocument.of(chain.cursor().genesis()));
    }
}
