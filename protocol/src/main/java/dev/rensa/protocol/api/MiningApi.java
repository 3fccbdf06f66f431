package dev.rensa.protocol.api;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The miner of a node. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface MiningApi {

    /** Mines blocks at once, in every mode and without regard to the hash cap. An administrative call. */
    @Administrative
    @POST
    @Path("mine")
    @Consumes(MediaType.APPLICATION_JSON)
    CompletionStage<MinedView> mine(@Nullable MineRequest request);

    /** Lets the miner run. An administrative call. */
    @Administrative
    @POST
    @Path("mining/start")
    MiningView startMining();

    /**
     * Stops the miner. An administrative call.
     *
     * @param forSeconds time after which a miner that was running resumes, 1 to 86,400; never when left out
     */
    @Administrative
    @POST
    @Path("mining/stop")
    MiningView stopMining(@QueryParam("forSeconds") @Nullable Long forSeconds);
}
