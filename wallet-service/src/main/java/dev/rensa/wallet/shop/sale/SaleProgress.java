package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Brings accepted sales to their end: they get their points, or they are returned. Thread-safe. */
@Singleton
public final class SaleProgress {

    private static final Logger LOG = Logger.getLogger(SaleProgress.class);

    private final SaleStore store;
    private final Earnings earnings;
    private final Cancellations cancellations;
    private final TillRefunds refunds;
    private final Nodes nodes;
    private final Clock clock;

    public SaleProgress(
            SaleStore store,
            Earnings earnings,
            Cancellations cancellations,
            TillRefunds refunds,
            Nodes nodes,
            Clock clock) {

        this.store = store;
        this.earnings = earnings;
        this.cancellations = cancellations;
        this.refunds = refunds;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Reads a sale again for a request that waits, and orders its next transfer. */
    public Sale advance(String id) {

        Sale sale = earnings.advance(id);
        return isReturning(sale) && cancellations.advance(sale).isEmpty()
                ? store.find(id).orElseThrow()
                : sale;
    }

    /** Continues the sales that no request waits for. */
    public void round() {
        earnings.round();
        long now = clock.millis();
        long claim = now + Earnings.RETRY_MILLIS;
        for (String id : store.claimChecks(now, claim)) {
            try {
                check(id, claim);
            } catch (RuntimeException e) {
                // The other sales would otherwise wait behind this one in every round.
                LOG.errorf(e, "could not continue sale %s", id);
            }
        }
    }

    private void check(String id, long claim) {
        Sale sale = earnings.advance(id);
        if (nodes.network()
                .filter(it -> !it.hash().equals(sale.terms().network()))
                .isPresent()) {
            store.checkAgain(id, claim, null);
        } else if (isReturning(sale) || (sale.earning().transfer() != null && TillRefunds.lacksShare(sale))) {
            undo(sale).ifPresent(refusal -> {
                LOG.warnf("order %s cannot be returned yet: %s", sale.terms().order(), refusal.detail());
                store.checkAgain(id, claim, Earnings.nextAttemptMillis(sale, clock.millis()));
            });
        } else if (!sale.spending().isPending()
                && !sale.owesPoints()
                && sale.requests().stream().noneMatch(refund -> refund.step().isPending())) {
            store.checkAgain(id, claim, null);
        }
    }

    /** Returns an abandoned sale, or takes back late points for a part that was refunded before them. */
    private Optional<Transfer.Reason> undo(Sale sale) {
        if (sale.isAbandoned()) {
            return cancellations.advance(sale);
        }
        if (sale.isPending()) {
            return Optional.empty();
        }
        String id = sale.terms().id();
        Seller wallet = Seller.administrator(sale.terms().shop(), Transition.WALLET);
        return BackgroundOrders.refusal(
                "the late points of sale " + id,
                () -> refunds.refund(wallet, id, new TillRefunds.Part(0L, null), null));
    }

    private static boolean isReturning(Sale sale) {
        return sale.isAbandoned() && sale.result().isPending();
    }
}
