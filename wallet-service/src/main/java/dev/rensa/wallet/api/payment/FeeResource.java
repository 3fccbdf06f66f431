package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.FeesView.FeeEstimateView;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Fee rates, so that a client can show the cost of a transfer before it is sent. */
@Path("/fees")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "transfers")
public class FeeResource {

    private final Nodes nodes;
    private final Fees fees;

    FeeResource(Nodes nodes, Fees fees) {
        this.nodes = nodes;
        this.fees = fees;
    }

    record FeeRateView(String urgency, long feePerKib, long expectedMillis) {}

    record FeeRateList(long minimumFee, int transferBytes, List<FeeRateView> rates, long spacingMillis) {}

    @GET
    @RolesAllowed("reader")
    @Operation(
            summary = "Returns the fee rate and the expected time until mining for each urgency, fastest first",
            description = "The fee in mon is `feePerKib` * (`transferBytes` + bytes of the memo) / 1024, rounded up,"
                    + " and at least `minimumFee`.")
    @RecoveryNeeds({})
    public FeeRateList getFees() {
        long spacingMillis = nodes.requireNetwork().spacingMillis();
        FeesView current = fees.current();
        return new FeeRateList(
                current.minimumFee(),
                CoinTransaction.MIN_BYTES,
                current.estimates().stream()
                        .map(estimate -> new FeeRateView(
                                estimate.urgency(), estimate.feePerKib(), blocks(estimate, current) * spacingMillis))
                        .toList(),
                spacingMillis);
    }

    /** A rate that also meets a higher urgency is mined as fast as that one. */
    private static int blocks(FeeEstimateView estimate, FeesView all) {
        return all.estimates().stream()
                .filter(other -> other.feePerKib() <= estimate.feePerKib())
                .mapToInt(FeeEstimateView::blocks)
                .min()
                .orElseThrow();
    }
}
