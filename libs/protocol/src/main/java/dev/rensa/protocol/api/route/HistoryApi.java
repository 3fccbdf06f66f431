package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.HistoryView;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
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

/** The old blocks of a node, and what a backup needs besides blocks. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface HistoryApi {

    @GET
    @Path("history")
    @Operation(summary = "Which blocks this node has, and which it keeps")
    HistoryView history();

    @Administrative
    @PUT
    @Path("history/backup/{height}")
    @Operation(summary = "Keep all blocks above the end of a backup (administrative)")
    @APIResponse(responseCode = "200")
    CompletionStage<HistoryView> waitForBackup(
            @PathParam("height") @Min(0) @Schema(description = "Height of the backup's last block", examples = "0")
                    long height);

    @Administrative
    @DELETE
    @Path("history/backup")
    @Operation(summary = "Keep no more blocks for a backup (administrative)")
    @APIResponse(responseCode = "200")
    CompletionStage<HistoryView> forgetBackup();

    /** It needs a quorum network with rules 3. */
    @GET
    @Path("history/base")
    @Produces(NodeApi.PACKED)
    @Operation(summary = "The packed proof of the newest checkpoint whose state a block commits to")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    byte[] baseProof(
            @QueryParam("height")
                    @DefaultValue("0")
                    @Min(0)
                    @Schema(description = "Height of the block, with which the proof ends", examples = "0")
                    long height);

    /** A page ends after 1 MiB, and is empty after the last entry. A node keeps at least two committed states. */
    @GET
    @Path("history/state")
    @Produces(NodeApi.PACKED)
    @Operation(summary = "A page of the packed entries of the state after a checkpoint")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    byte[] statePage(
            @QueryParam("height")
                    @DefaultValue("0")
                    @Min(0)
                    @Schema(description = "Height of the checkpoint", examples = "0")
                    long height,
            @QueryParam("after")
                    @Pattern(regexp = "^([0-9a-f]{2}){1,64}$", message = "must be a key in hexadecimal digits")
                    @Schema(
                            description = "The key of the last entry of the page before, in hexadecimal",
                            examples = "00")
                    @Nullable
                    String after);
}
