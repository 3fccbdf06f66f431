package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.NodeParameters.AccountAddress;
import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.api.joint.ProposalsView;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The queue in which nodes relay the open proposals of joint accounts. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface ProposalApi {

    /** Its body has the limit of a single transaction. */
    String SHARE_PATH = "/proposals";

    @GET
    @Path("accounts/{address}/proposals")
    @Operation(summary = "The open proposals of a joint account, and its policy if that has changed")
    ProposalsView proposals(@PathParam("address") @AccountAddress String address);

    @POST
    @Path(SHARE_PATH)
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Add a proposal or its signatures to the queue",
            description = "The answer has all signatures that the node knows. The node never submits a proposal.")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409")
    @APIResponse(responseCode = "422")
    @APIResponse(responseCode = "429")
    ProposalView share(@NotNull @Valid ProposalView body);
}
