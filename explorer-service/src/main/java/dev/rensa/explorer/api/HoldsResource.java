package dev.rensa.explorer.api;

import dev.rensa.explorer.api.AccountBooksResource.AddressText;
import dev.rensa.explorer.api.query.HoldReader;
import dev.rensa.explorer.api.view.HoldInfo;
import dev.rensa.protocol.api.TextFormats;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Holds and exchanges. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class HoldsResource {

    private final HoldReader holds;

    HoldsResource(HoldReader holds) {
        this.holds = holds;
    }

    @GET
    @Path("hold/{id}")
    @Operation(summary = "A hold with its state and its transactions")
    public HoldInfo getHold(@PathParam("id") @Schema(pattern = TextFormats.HASH) String id) {
        return holds.hold(id);
    }

    @GET
    @Path("address/{address}/holds")
    @Operation(summary = "The open holds of an account")
    public HoldInfo.AccountHoldsInfo listAccountHolds(
            @PathParam("address") @AddressText String address,
            @QueryParam("direction") @Schema(pattern = "^(outgoing|incoming)$") @Nullable String direction,
            @QueryParam("after") @Schema(pattern = HoldReader.CURSOR) @Nullable String after,
            @QueryParam("limit") @DefaultValue("25") @Min(1) @Max(100) int limit) {
        return holds.of(address, direction, after, limit);
    }
}
