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
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Sample payments on a network with test coins. */
@Path("/api/traffic")
@Produces(MediaType.APPLICATION_JSON)
public class TrafficResource {

    private final SampleTraffic traffic;

    TrafficResource(SampleTraffic traffic) {
        this.traffic = traffic;
    }

    /** Whether sample payments are available and being sent. */
    @GET
    public TrafficInfo getTraffic() {
        return traffic.info();
    }

    /** Sends sample payments for the next minute. */
    @POST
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

    /** Stops the sample payments. */
    @DELETE
    @Administrative
    public TrafficInfo stopTraffic() {
        traffic.stop();
        return traffic.info();
    }
}
