package dev.rensa.explorer.api;

import dev.rensa.explorer.traffic.SampleTraffic;
import dev.rensa.explorer.traffic.SampleTraffic.TrafficInfo;
import dev.rensa.service.http.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;

/** Sample payments on a network with test coins. */
@Path("/api/traffic")
@Produces(MediaType.APPLICATION_JSON)
public class TrafficResource {

    private final SampleTraffic traffic;
    private final AdminGuard guard;

    TrafficResource(SampleTraffic traffic, AdminGuard guard) {
        this.traffic = traffic;
        this.guard = guard;
    }

    /** Whether sample payments are available and being sent. */
    @GET
    public TrafficInfo traffic() {
        return traffic.info();
    }

    /** Sends sample payments for the next minute. An administrative call. */
    @POST
    public TrafficInfo start(@Context HttpServerRequest request) {
        guard.check(request);
        if (!traffic.info().available()) {
            throw new ProblemException(
                    ExplorerProblem.NO_TEST_COINS, "Sample payments need the faucet of a development network.");
        }
        traffic.start();
        return traffic.info();
    }

    /** Stops the sample payments. An administrative call. */
    @DELETE
    public TrafficInfo stop(@Context HttpServerRequest request) {
        guard.check(request);
        traffic.stop();
        return traffic.info();
    }
}
