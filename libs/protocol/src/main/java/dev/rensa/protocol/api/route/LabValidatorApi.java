package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.BehaviourRequest;
import dev.rensa.protocol.api.ClockRequest;
import dev.rensa.protocol.api.LabView;
import dev.rensa.protocol.api.StatusView;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The lab of a validator. On networks without validators its calls are answered with 404. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface LabValidatorApi {

    @Administrative
    @PUT
    @Path("lab/validator")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Make this validator honest, silent or two-faced (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<LabView> behave(@NotNull @Valid BehaviourRequest body);

    /** A validator passes the move on to all nodes with a lab. It cannot be undone. */
    @Administrative
    @PUT
    @Path("lab/clock")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Move the ledger clock forward (administrative)")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "409")
    CompletionStage<StatusView.LedgerView> moveClock(@NotNull @Valid ClockRequest body);
}
