package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.MempoolInfoView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.NodeParameters.PageSize;
import dev.rensa.protocol.api.TextFormats;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The mempool of a node and its fee estimates. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface MempoolApi {

    @GET
    @Path("mempool")
    @Operation(summary = "A page of the mempool by fee, by arrival, or of one sender")
    MempoolPage mempool(
            @QueryParam("order")
                    @DefaultValue("fee")
                    @Pattern(regexp = "fee|arrival")
                    @Schema(
                            description = "`fee`: highest fee per byte first; `arrival`: oldest first",
                            examples = "arrival")
                    String order,
            @QueryParam("sender")
                    @Schema(
                            description = "An account's address: lists only its transactions, ordered by nonce",
                            pattern = TextFormats.ADDRESS,
                            examples = TextFormats.EXAMPLE_ADDRESS)
                    @Nullable
                    String sender,
            @QueryParam("state")
                    @Pattern(regexp = "pending|queued")
                    @Schema(
                            description = "`pending`: minable now; `queued`: waits for a nonce or for funds",
                            examples = "queued")
                    @Nullable
                    String state,
            @QueryParam("after")
                    @Schema(
                            description = "The `next` value of the previous page",
                            pattern = "^[0-9]{1,18}(-[0-9]{1,18})?$",
                            examples = "4711-61317")
                    @Nullable
                    String after,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(1_000) @PageSize int limit);

    @GET
    @Path("mempool/info")
    @Operation(summary = "Statistics and limits of the mempool")
    MempoolInfoView mempoolInfo();

    @GET
    @Path("fees")
    @Operation(summary = "Fee estimates for the next block, and for the next 5 and 20 blocks")
    FeesView fees();
}
