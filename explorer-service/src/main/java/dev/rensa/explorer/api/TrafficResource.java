package dev.rensa.explorer.api;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.traffic.SampleTraffic;
import dev.rensa.explorer.traffic.SampleTraffic.TrafficInfo;
import dev.rensa.protocol.api.route.Administrative;
import dev.rensa.service.http.ProblemException;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Sample payments on a network with test coins. */
@Path("/api/traffic")
@Produces(MediaType.APPLICATION_JSON)
public class TrafficResource {

    private final SampleTraffic traffic;

    TrafficResource(SampleTraffic traffic) {
        this.traffic = traffic;
    }

    @GET
    @Operation(summary = "Whether sample payments are available and being sent")
    public TrafficInfo getTraffic() {
        return traffic.info();
    }

    @POST
    @Operation(summary = "Sends sample payments for the next minute")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = "This network has no test coins.")
    @Administrative
    public TrafficInfo startTraffic() {
        if (!traffic.info().available()) {
            throw new ProblemException(
                    ExplorerProblem.NO_TEST_COINS, "Sample payments need the faucet of a development network.");
        }
        traffic.start();
        return traffic.info();
    }

    @DELETE
    @Operation(summary = "Stops the sample payments")
    @Administrative
    public TrafficInfo stopTraffic() {
        traffic.stop();
        return traffic.info();
    }
}
