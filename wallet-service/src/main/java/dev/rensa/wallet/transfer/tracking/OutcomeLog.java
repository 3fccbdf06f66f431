package dev.rensa.wallet.transfer.tracking;

import dev.rensa.service.limit.RateLimitedLog;
import dev.rensa.service.trace.TraceIds;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Logs one line for each payment that ends unpaid or slowly. A line has only ids and codes, because the sentence of a
 * reason can name amounts and addresses. Thread-safe.
 */
public final class OutcomeLog {

    /** The category that docs/reference/logs.md names. */
    static final String CATEGORY = "dev.rensa.payments";

    /** One fault can end or delay every line of a payout. */
    static final int LINES_PER_MINUTE = 120;

    /** Validators make a payment final within a second, and replace a silent leader within a few. */
    private static final long SLOW_MILLIS = 10_000;

    /** Mined blocks come at random times, so only this multiple of the usual wait is remarkable. */
    private static final int SLOW_MINING = 3;

    /** Each has its own limit, so that slow payments cannot hide an unpaid one. */
    private final RateLimitedLog unpaid = new RateLimitedLog(Logger.getLogger(CATEGORY), LINES_PER_MINUTE);

    private final RateLimitedLog slow = new RateLimitedLog(Logger.getLogger(CATEGORY), LINES_PER_MINUTE);
    private final Nodes nodes;
    private final int confirmations;

    /** Takes the confirmations that make a payment final where blocks are mined. */
    public OutcomeLog(Nodes nodes, int confirmations) {
        this.nodes = nodes;
        this.confirmations = confirmations;
    }

    /** Takes steps that are durable. Only the replica that has written a step sees it here. */
    public void committed(List<Transition> steps) {
        for (Transition step : steps) {
            Transfer transfer = step.after();
            if (transfer.isGapFiller()) {
                continue;
            }
            if (transfer.state().isUnpaid()) {
                log(unpaid, transfer, String.valueOf(transfer.reasonCode()));
            } else if (transfer.state() == TransferState.FINAL && transfer.elapsedMillis() > slowMillis()) {
                log(slow, transfer, "slow");
            }
        }
    }

    private long slowMillis() {
        return SLOW_MILLIS
                + nodes.network()
                        .filter(network -> !network.isQuorum())
                        .map(network -> SLOW_MINING * network.spacingMillis() * confirmations)
                        .orElse(0L);
    }

    private static void log(RateLimitedLog log, Transfer transfer, String reason) {
        TraceIds.runIn(
                transfer.request().note().traceId(),
                () -> log.info(() -> "transfer " + transfer.id().value() + " is "
                        + transfer.state().code() + " after " + transfer.elapsedMillis() + " ms: " + reason));
    }
}
