package dev.rensa.wallet.shop.order;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.writer.WriterTimeoutException;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jboss.logging.Logger;

/** Places orders after the client has its response. No client repeats these orders, so the shop must retry them. */
public final class BackgroundOrders {

    private static final int SERVER_ERRORS = 500;
    private static final Logger LOG = Logger.getLogger(BackgroundOrders.class);

    private BackgroundOrders() {}

    /**
     * Places an order with an idempotency key.
     *
     * @return the reason of a permanent refusal; empty if the order was accepted, or needs a retry
     */
    public static Optional<Transfer.Reason> attempt(String subject, Runnable order) {
        Optional<Transfer.Reason> refusal = refusal(subject, order);
        refusal.ifPresent(reason -> LOG.warnf("gave up %s: %s", subject, reason.detail()));
        return refusal;
    }

    /** Like {@link #attempt} without the log line, for an order that the caller does not give up. */
    public static Optional<Transfer.Reason> refusal(String subject, Runnable order) {
        try {
            order.run();
            return Optional.empty();
        } catch (TransferRefusedException e) {
            return permanent(e.document());
        } catch (ProblemException e) {
            return permanent(e.problem());
        } catch (NodeUnavailableException
                | VaultLockedException
                | RejectedExecutionException
                | LostLeaseException
                | RequestTakenException
                | WriterTimeoutException e) {
            LOG.debugf("%s must wait: %s", subject, e.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<Transfer.Reason> permanent(Problem problem) {
        if (problem.status() >= SERVER_ERRORS) {
            return Optional.empty();
        }
        return Optional.of(new Transfer.Reason(problem.code(), problem.detail()));
    }
}
