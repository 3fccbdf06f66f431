package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.MineRequest;
import dev.rensa.protocol.api.MinedView;
import dev.rensa.protocol.api.MiningView;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** The miner of a node. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface MiningApi {

    /** Works in every mode and without regard to the hash cap. */
    @Administrative
    @POST
    @Path("mine")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Mine blocks now (administrative)")
    @RequestBody(required = false)
    CompletionStage<MinedView> mine(@Valid @Nullable MineRequest body);

    @Administrative
    @POST
    @Path("mining/start")
    @Operation(summary = "Start the miner (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    MiningView startMining();

    @Administrative
    @POST
    @Path("mining/stop")
    @Operation(summary = "Stop the miner (administrative)")
    MiningView stopMining(
            @QueryParam("forSeconds")
                    @Min(1)
                    @Max(LinkFaultRequest.MAX_SECONDS)
                    @Schema(
                            description = "Seconds until mining resumes automatically; by default it stays stopped",
                            examples = "900")
                    @Nullable
                    Long forSeconds);
}
