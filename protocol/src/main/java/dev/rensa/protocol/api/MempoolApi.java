package dev.rensa.protocol.api;

import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.Nullable;

/** The mempool of a node and its fee estimates. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface MempoolApi {

    /**
     * A page of the mempool.
     *
     * @param order {@code fee} (highest fee per byte first) or {@code arrival} (oldest first)
     * @param sender address: its transactions alone, by nonce, whatever the order
     * @param state {@code pending} or {@code queued}; both when left out
     * @param after {@code next} of the page before
     * @param limit 1 to 1,000
     */
    @GET
    @Path("mempool")
    MempoolPage mempool(
            @QueryParam("order") @DefaultValue("fee") String order,
            @QueryParam("sender") @Nullable String sender,
            @QueryParam("state") @Nullable String state,
            @QueryParam("after") @Nullable String after,
            @QueryParam("limit") @DefaultValue("100") int limit);

    /** Statistics of the mempool, with its limits. */
    @GET
    @Path("mempool/info")
    MempoolInfoView mempoolInfo();

    /** Fee estimates for the next block, and for the next 5 and 20 blocks. */
    @GET
    @Path("fees")
    FeesView fees();
}
