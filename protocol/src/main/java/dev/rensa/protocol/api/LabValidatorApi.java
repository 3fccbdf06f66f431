package dev.rensa.protocol.api;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** The lab of a validator. On networks without validators the call is answered with 404. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface LabValidatorApi {

    /** Sets this validator's behaviour. An administrative call. */
    @Administrative
    @PUT
    @Path("lab/validator")
    @Consumes(MediaType.APPLICATION_JSON)
    CompletionStage<LabView> behave(BehaviourRequest request);
}
