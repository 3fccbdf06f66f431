package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.NodeParameters.Force;
import dev.rensa.protocol.api.NodeParameters.HexId;
import dev.rensa.protocol.api.NodeParameters.HexKey;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.receipt.ReceiptDocument;
import jakarta.validation.constraints.Min;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** The calls that a quorum network adds to {@link NodeApi}. On other networks every call is answered with 404. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface QuorumApi {

    /** The blocks that a page of certificates covers. A node has a certificate for at least one of so many blocks. */
    int MAX_CERTIFIED_BLOCKS = 2_000;

    @GET
    @Path("validators")
    @Operation(summary = "The validators and their participation")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    ValidatorsView validators();

    @Administrative
    @PUT
    @Path("validators/{nodeKey}")
    @Operation(summary = "Vote for a node to become a validator (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<ValidatorsView> addValidator(
            @PathParam("nodeKey") @HexKey String nodeKey,
            @QueryParam("force") @DefaultValue("false") @Force boolean force);

    @Administrative
    @DELETE
    @Path("validators/{nodeKey}")
    @Operation(summary = "Vote for the removal of a validator (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<ValidatorsView> removeValidator(
            @PathParam("nodeKey") @HexKey String nodeKey,
            @QueryParam("force") @DefaultValue("false") @Force boolean force);

    /** The network switches when all validators are armed. A version that is in force already changes nothing. */
    @Administrative
    @PUT
    @Path("validators/rules/{version}")
    @Operation(summary = "Arm this validator for a later version of the rules (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<ValidatorsView> armRules(
            @PathParam("version") @Min(1) @Schema(description = "Version of the rules", examples = "2") int version,
            @QueryParam("force")
                    @DefaultValue("false")
                    @Schema(description = "Arm even while connected nodes are too old", examples = "false")
                    boolean force);

    @Administrative
    @DELETE
    @Path("validators/rules")
    @Operation(summary = "Disarm this validator before the rules switch (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<ValidatorsView> disarmRules();

    /** With force instead of a situation, it lets a validator vote that has lost its vote records, and confirms no date. */
    @Administrative
    @POST
    @Path("validators/resume")
    @Operation(summary = "Confirm what this validator waits for (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<ValidatorsView> resumeVoting(
            @QueryParam("situation")
                    @Schema(
                            description = "`standstill.confirmation.situation` of `GET /validators`",
                            minLength = 1,
                            examples = "5f0c6e1d9a3b7c42")
                    @Nullable
                    String situation,
            @QueryParam("force")
                    @DefaultValue("false")
                    @Schema(description = "Without a situation: vote at once, and check nothing", examples = "false")
                    boolean force);

    /** A block without a certificate is proven by a later one. Above the tip the page is empty. */
    @GET
    @Path("chain/certificates")
    @Produces(NodeApi.PACKED)
    @Operation(summary = "The packed certificates of 2,000 blocks, starting at a height")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    byte[] certificates(
            @QueryParam("from")
                    @DefaultValue("0")
                    @Min(0)
                    @Schema(description = "Height of the first block", examples = "0")
                    long from);

    @GET
    @Path("transactions/{id}/receipt")
    @Operation(summary = "A document that proves offline that a transaction is final")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    ReceiptDocument receipt(@PathParam("id") @HexId String id);
}
