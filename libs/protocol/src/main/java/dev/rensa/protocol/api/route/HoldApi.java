package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.NodeParameters.AccountAddress;
import dev.rensa.protocol.api.NodeParameters.AddressList;
import dev.rensa.protocol.api.NodeParameters.HoldId;
import dev.rensa.protocol.api.NodeParameters.PageSize;
import dev.rensa.protocol.api.hold.HeldList;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.HoldsPage;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** Open holds at a node's head. Each answer is read from one state. A network without holds has empty lists. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface HoldApi {

    /** The largest page of holds. */
    int MAX_HOLDS = 1_000;

    /** The value of the parameter {@code asset} that selects holds of coins. */
    String COINS = "coins";

    /** The form of {@code next}. */
    String CURSOR = "^([0-9a-f]{16}){1,9}$";

    @GET
    @Path("holds")
    @Operation(
            summary = "A page of open holds: all, or those of a payer or a payee",
            description =
                    "All holds are ordered by deadline. Those of a payer are ordered by asset and then by deadline,"
                            + " and those of a payee alone by asset and then with the largest first. Coins come before assets.")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    HoldsPage holds(
            @QueryParam("payer") @AccountAddress @Nullable String payer,
            @QueryParam("payee") @AccountAddress @Nullable String payee,
            @QueryParam("asset")
                    @Schema(
                            description =
                                    "What is held: an asset's symbol or id, or `coins`. It needs `payer` or `payee`",
                            pattern = "^([A-Z][A-Z0-9]{0,11}|[0-9a-fA-F]{64}|coins)$",
                            examples = "POINT")
                    @Nullable
                    String asset,
            @QueryParam("after")
                    @Pattern(regexp = CURSOR, message = "must be `next` of a page")
                    @Schema(description = "`next` of the page before", examples = "0000000000000000")
                    @Nullable
                    String after,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(MAX_HOLDS) @PageSize int limit);

    @GET
    @Path("holds/{id}")
    @Operation(summary = "The terms of an open hold")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    HoldView hold(@PathParam("id") @HoldId String id);

    @GET
    @Path("held")
    @Operation(summary = "What each of several accounts has reserved in open holds")
    HeldList held(@QueryParam("addresses") @NotNull @AddressList String addresses);
}
