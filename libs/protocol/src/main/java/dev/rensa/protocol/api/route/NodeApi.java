package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.api.Problem;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/**
 * The HTTP API of a node. The node implements it, the wallet and the explorer call it. Errors are {@link Problem}
 * documents with a reason code. Amounts are integers of mon, times are milliseconds since 1970-01-01 UTC, hashes and
 * keys are lower-case hexadecimal, accounts are addresses.
 *
 * <p>Besides these a node serves {@code GET /events}, a stream of server-sent events whose data are the records of
 * {@link NodeEvent}.
 *
 * <p>Networks of validators have {@link QuorumApi} and {@link LabValidatorApi}, too.
 */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface NodeApi
        extends ChainApi,
                TransactionApi,
                AccountApi,
                AssetApi,
                HoldApi,
                ProposalApi,
                SubmissionApi,
                MempoolApi,
                StatusApi,
                MiningApi,
                LabApi {

    /** Packed transactions: each in its canonical bytes, one after another. */
    String PACKED = MediaType.APPLICATION_OCTET_STREAM;

    /** One JSON object per line. */
    String JSON_LINES = "application/x-ndjson";

    /** Path of the event stream. */
    String EVENTS_PATH = "/events";

    /** Header that carries the admin key. */
    String ADMIN_KEY_HEADER = "X-Rensa-Admin-Key";
}
