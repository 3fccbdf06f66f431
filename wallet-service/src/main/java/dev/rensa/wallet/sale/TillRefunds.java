package dev.rensa.wallet.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.payment.AssetOrders;
import dev.rensa.wallet.payment.IssuerAccounts;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Undoes sales. Thread-safe. */
@Singleton
public final class TillRefunds {

    /** Refunds of one sale, failed ones included. Each answer about the sale lists them. */
    private static final int MAX_REFUNDS = 100;

    private final SaleStore store;
    private final ForgottenRefunds forgotten;
    private final RefundPlanner planner;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;
    private final Assets assets;
    private final Clock clock;
    private final SaleLocks locks = new SaleLocks();

    public TillRefunds(
            SaleStore store,
            TransferStore transfers,
            ReconciliationStore reconciliation,
            AccountViews accounts,
            AssetOrders orders,
            IssuerAccounts issuers,
            Assets assets,
            Clock clock) {
        this.store = store;
        this.forgotten = new ForgottenRefunds(store, reconciliation, accounts, clock);
        this.planner = new RefundPlanner(transfers, orders, assets);
        this.orders = orders;
        this.issuers = issuers;
        this.assets = assets;
        this.clock = clock;
    }

    /**
     * What to undo. Without both amounts it is all that is left.
     *
     * @param earned null to take the earned points back in proportion
     */
    public record Part(@Nullable Long spent, @Nullable Long earned) {

        public static final Part WHOLE = new Part(null, null);

        public boolean isWhole() {
            return equals(WHOLE);
        }

        String text() {
            return spent + " " + earned;
        }
    }

    /** The refund with an id in a sale, and whether an earlier request made it. */
    public record Refunded(Sale sale, String id, boolean repeated) {}

    /**
     * Accepts a refund of a sale that the seller may see.
     *
     * @param key identifies the request; null only for all that is left
     */
    public Refunded refund(Seller seller, String saleId, Part part, @Nullable String key) {
        return locks.holding(saleId, () -> {
            Sale sale = store.find(saleId).orElseThrow();
            return earlier(sale, part, key).orElseGet(() -> {
                try {
                    return accept(seller, sale, part, key);
                } catch (TransferRefusedException | ProblemException e) {
                    // Another replica may have accepted a refund meanwhile. That is then the real cause.
                    Sale now = store.find(saleId).orElseThrow();
                    return earlier(now, part, key).orElseThrow(() -> now.isPending() ? pending(now) : e);
                }
            });
        });
    }

    private static Optional<Refunded> earlier(Sale sale, Part part, @Nullable String key) {
        Optional<SaleRefund> same = Optional.ofNullable(key).flatMap(it -> sale.refund(SaleRefund.id(sale, it)));
        if (same.map(SaleRefund::request)
                .filter(text -> !text.equals(part.text()))
                .isPresent()) {
            throw new ProblemException(
                    WalletProblem.IDEMPOTENCY_KEY_REUSED,
                    "this Idempotency-Key was used for another refund of this sale: use a new key for a new refund");
        }
        boolean isNothingLeft = part.isWhole() && sale.spentLeft() == 0 && sale.earnedLeft() == 0;
        return same.or(() -> sale.refunds().reversed().stream()
                        .filter(each -> isNothingLeft && !each.step().isFailed())
                        .findFirst())
                .map(refund -> new Refunded(sale, refund.id(), true));
    }

    private Refunded accept(Seller seller, Sale known, Part part, @Nullable String key) {
        requireSettled(known);
        AssetDefinition asset = assets.definition(known.terms().asset());
        Account issuer = issuers.of(asset.id());
        Day today = assets.today(asset.id());
        Sale sale = withRefundsElsewhere(forgotten.addTo(known, issuer.key(), today), today);
        Optional<Refunded> found = earlier(sale, part, key);
        if (found.isPresent()) {
            return found.get();
        }
        String id = key == null ? unusedId(sale) : SaleRefund.id(sale, key);
        String memo = SaleRefund.memo(sale, id);
        RefundPlanner.Plan plan = planner.plan(sale, part, today, memo);
        SaleRefund refund = new SaleRefund(
                id, today, clock.millis(), part.text(), plan.refunded(), plan.takenBack(), plan.kept(), SaleStep.DONE);
        DailyLimits limits = new DailyLimits(store, seller, asset, today).ofRefund(plan.refunded(), plan.takenBack());
        boolean repeated = false;
        if (plan.operations().isEmpty()) {
            add(sale, refund);
        } else {
            Companion row = transfer -> {
                add(sale, refund.with(SaleStep.pending(transfer.id())));
                limits.count();
            };
            Acceptance acceptance = orders.order(issuer, plan.operations(), memo, "refund " + id, seller.actor(), row);
            repeated = acceptance.replayed();
            if (repeated) {
                // The backup of an earlier version has the transfer without its refund.
                store.add(
                        sale, refund.with(SaleStep.pending(acceptance.transfer().id())));
            }
        }
        return new Refunded(store.find(sale.terms().id()).orElseThrow(), id, repeated);
    }

    private Sale withRefundsElsewhere(Sale sale, Day today) {
        long units = planner.refundedElsewhere(sale);
        if (units == 0) {
            return sale;
        }
        String id = SaleRefund.id(sale, "elsewhere " + sale.refunds().size());
        SaleRefund refund = new SaleRefund(id, today, clock.millis(), null, units, 0, 0, SaleStep.DONE);
        add(sale, refund);
        return sale.with(refund);
    }

    private void add(Sale sale, SaleRefund refund) {
        if (!store.add(sale, refund)) {
            throw pending(sale);
        }
    }

    private static TransferRefusedException pending(Sale sale) {
        return new TransferRefusedException(
                WalletProblem.SALE_PENDING,
                "order " + sale.terms().order() + " or its last refund is not final yet: wait, and try again");
    }

    private static void requireSettled(Sale sale) {
        String order = "order " + sale.terms().order();
        // If the chain has lost the spending for good, the earned points can still be taken back.
        if (sale.outcome().isFailed() && sale.earnedLeft() == 0) {
            throw new ProblemException(WalletProblem.SALE_FAILED, order + " has failed, so there is nothing to undo");
        }
        if (sale.isPending()) {
            throw pending(sale);
        }
        if (sale.refunds().size() >= MAX_REFUNDS) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_REFUNDS,
                    order + " has had " + MAX_REFUNDS + " refunds: the issuer must refund the rest as an operation");
        }
    }

    /** A client's key has no space. A repetition gets the same id, also after the database has gone back. */
    private static String unusedId(Sale sale) {
        return IntStream.iterate(sale.refunds().size(), number -> number + 1)
                .mapToObj(number -> SaleRefund.id(sale, "rest " + number))
                .filter(id -> sale.refund(id).isEmpty())
                .findFirst()
                .orElseThrow();
    }
}
