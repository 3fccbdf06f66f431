package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.LinkFaultRequest;
import dev.rensa.protocol.api.NodeParameters.HexKey;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Injects faults into the links of a node. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface LabApi {

    @GET
    @Path("lab")
    @Operation(summary = "Whether the lab is enabled, and its active faults")
    LabView lab();

    /** Replaces any earlier fault. */
    @Administrative
    @PUT
    @Path("lab/links/{nodeKey}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Cut the link to one node, or add delay or loss to it (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    CompletionStage<LabView> disturbLink(
            @PathParam("nodeKey") @HexKey String nodeKey, @NotNull @Valid LinkFaultRequest body);

    @Administrative
    @PUT
    @Path("lab/links")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Cut several links, or add delay or loss to them (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    CompletionStage<LabView> disturbLinks(@NotNull @Valid LinkFaultRequest body);

    /** Does nothing if the link has no fault. */
    @Administrative
    @DELETE
    @Path("lab/links/{nodeKey}")
    @Operation(summary = "Heal the link to one node (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    CompletionStage<LabView> healLink(@PathParam("nodeKey") @HexKey String nodeKey);

    @Administrative
    @DELETE
    @Path("lab/links")
    @Operation(summary = "Heal all links (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    CompletionStage<LabView> healLinks();
}
