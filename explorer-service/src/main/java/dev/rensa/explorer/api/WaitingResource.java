package dev.rensa.explorer.api;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.NodeQueries;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Serves the mempool, fee estimates and transaction submission through the node with the best chain. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class WaitingResource {

    /** Number of recent transactions returned, as in Esplora. */
    private static final int RECENT = 10;

    private final NodeQueries nodes;
    private final ChainReader chain;

    WaitingResource(NodeQueries nodes, ChainReader chain) {
        this.nodes = nodes;
        this.chain = chain;
    }

    @GET
    @Path("mempool/txids")
    @Operation(summary = "Ids of the first 1,000 waiting transactions, highest fee rate first")
    public List<String> listMempoolIds() {
        return nodes.pendingTransactions("fee").stream()
                .map(TransactionInfo::id)
                .toList();
    }

    @GET
    @Path("mempool/recent")
    @Operation(summary = "The 10 transactions that came last, newest first")
    public List<TransactionInfo> listRecentTransactions() {
        List<TransactionInfo> waiting = nodes.pendingTransactions("arrival");
        return waiting.subList(Math.max(0, waiting.size() - RECENT), waiting.size())
                .reversed();
    }

    @GET
    @Path("address/{address}/txs/mempool")
    @Operation(
            summary =
                    "Waiting transactions of an account: its own by nonce, then incoming ones among the 1,000 with the highest fees")
    public List<TransactionInfo> listWaitingTransactions(
            @PathParam("address") @Schema(pattern = TextFormats.ADDRESS) String address) {
        return nodes.pendingTransactionsOf(chain.requireAddress(address));
    }

    @GET
    @Path("fee-estimates")
    @Operation(summary = "What to pay in mon per 1,024 bytes, by the number of blocks within which it should be mined")
    public Map<Integer, Long> getFeeEstimates() {
        Map<Integer, Long> estimates = new TreeMap<>();
        nodes.fees().estimates().forEach(estimate -> estimates.put(estimate.blocks(), estimate.feePerKib()));
        return estimates;
    }

    @POST
    @Path("tx")
    @Operation(
            summary = "Submits a signed transaction, given as canonical bytes in hexadecimal",
            description = "Returns its id as plain text.")
    @Consumes(MediaType.TEXT_PLAIN)
    @Produces(MediaType.TEXT_PLAIN)
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "409", description = "The node already has this transaction or a conflicting one.")
    @APIResponse(responseCode = "422", description = "The transaction violates a rule of the network.")
    @APIResponse(responseCode = "429", description = "The sender has too many waiting transactions.")
    public String submitTransaction(@Schema(pattern = "^\\s*([0-9a-fA-F]{2})+\\s*$") String hex) {
        String digits = hex.strip();
        if (digits.length() > 2 * Transaction.LARGEST_JOINT_BYTES) {
            throw new ProblemException(
                    ExplorerProblem.SIZE_LIMIT,
                    "A transaction has at most " + 2 * Transaction.LARGEST_JOINT_BYTES + " hexadecimal digits.");
        }
        try {
            return nodes.submit(Transaction.decode(HexFormat.of().parseHex(digits)))
                    .id();
        } catch (MalformedException e) {
            throw new ProblemException(Problem.of(
                    400, e.rejection().reason().code(), "The transaction is malformed: " + e.getMessage() + "."));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(
                    ExplorerProblem.MALFORMED, "Send the transaction as its canonical bytes in hexadecimal digits.");
        }
    }
}
