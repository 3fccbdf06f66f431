package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.NodeParameters.PageSize;
import dev.rensa.protocol.api.PeersView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.genesis.GenesisDocument;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The status and peers of a node, and the rules of its network. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface StatusApi {

    @GET
    @Path("status")
    @Operation(summary = "The status of the node")
    StatusView status();

    @GET
    @Path("peers")
    @Operation(summary = "Connected peers, and all other known addresses with the reason why they are not connected")
    PeersView peers(
            @QueryParam("offset")
                    @DefaultValue("0")
                    @Min(0)
                    @Schema(description = "Number of entries to skip", examples = "0")
                    int offset,
            @QueryParam("limit") @DefaultValue("1000") @Min(1) @Max(1_000) @PageSize int limit);

    @GET
    @Path("members")
    @Operation(summary = "The listed members, the present and former validators, and who may connect")
    MembersView members();

    @GET
    @Path("genesis")
    @Operation(summary = "The rules of the network")
    GenesisDocument genesis();
}
