package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.shop.order.IssuerAccounts;
import dev.rensa.wallet.shop.sale.CardPositions.History;
import dev.rensa.wallet.shop.sale.RefundStore.Addition;
import dev.rensa.wallet.shop.sale.RefundStore.Holding;
import dev.rensa.wallet.shop.sale.SaleRefund.Origin;
import dev.rensa.wallet.shop.sale.SaleRefund.Rest;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.dbrestore.BlockTrigger;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Orders the transactions of a card's refunds and debts, one after the other. Thread-safe. */
@Singleton
public final class RefundOrders {

    /** Transactions of one request that may fail before the request does. */
    private static final int MAX_FAILURES = 5;

    /** The pause after a refused settlement. The issuer's daily limit may have room again without a further credit. */
    private static final long AFTER_REFUSAL_MILLIS = 600_000;

    private static final Logger LOG = Logger.getLogger(RefundOrders.class);

    private final BlockTrigger trigger;
    private final SaleStore sales;
    private final RefundStore store;
    private final LedgerRefunds ledger;
    private final CardPositions positions;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;
    private final SpendingRules rules;
    private final Assets assets;
    private final Clock clock;

    public RefundOrders(
            SaleStore sales,
            RefundStore store,
            LedgerRefunds ledger,
            CardPositions positions,
            AssetOrders orders,
            IssuerAccounts issuers,
            SpendingRules rules,
            Assets assets,
            Clock clock,
            BlockTrigger trigger) {
        this.trigger = trigger;
        this.sales = sales;
        this.store = store;
        this.ledger = ledger;
        this.positions = positions;
        this.orders = orders;
        this.issuers = issuers;
        this.rules = rules;
        this.assets = assets;
        this.clock = clock;
    }

    /**
     * A sale and its card, both with all that the ledger has undone.
     *
     * @param awaited a transfer that must end before the next one is planned
     */
    record Turn(Account issuer, Sale sale, History card, Day today, Optional<TransferId> awaited) {}

    /** Refuses while the lots of a card may differ from those that the wallet has reported. */
    void requireRecovered(AssetId asset) {
        trigger.require(RecoveryNeed.EVERYTHING, () -> orders.issuer(asset));
    }

    /** Takes whether spent points are to return. */
    Turn turn(Sale known, Holding holding, boolean returns) {
        orders.requireRefunds();
        Account issuer = issuers.of(holding.asset());
        History before = positions.history(holding);
        Optional<TransferId> awaited = positions.awaited(before, issuer.key());
        ledger.requireRead(holding.network(), issuer.key());
        positions.debtors(before).forEach(debtor -> ledger.complete(debtor, false));
        Sale sale = ledger.complete(known, returns && known.spentLeft() > 0);
        History card = positions.history(holding);
        Day today = assets.today(holding.asset());
        return new Turn(issuer, sale, card, today, awaited.or(sale::awaited).or(card::awaited));
    }

    /** Stores a request, with its first transaction unless the card must wait. Returns whether that was stored before. */
    boolean begin(Turn turn, String id, String request, Rest asked, String actor, DailyLimits limits) {
        SaleRefund blank = SaleRefund.blank(id, turn.today(), clock.millis(), request, Origin.of(null, asked));
        return start(turn, blank, actor, limits);
    }

    private boolean start(Turn turn, SaleRefund blank, String actor, DailyLimits limits) {
        RefundPlanner.Plan plan = turn.awaited().isPresent()
                ? new RefundPlanner.Plan(List.of(), List.of(new Addition(turn.sale(), blank)))
                : plan(turn, blank, 0);
        return order(turn, plan, actor, limits::count)
                .filter(Acceptance::replayed)
                .isPresent();
    }

    /** Stores what a request still has to undo, after the database has forgotten that. */
    void resume(Turn turn, String id, Rest rest, String actor, DailyLimits limits) {
        String next = turn.sale().refund(id).orElseThrow().nextId(turn.sale());
        start(turn, SaleRefund.blank(next, turn.today(), clock.millis(), null, Origin.of(id, rest)), actor, limits);
    }

    /** A policy adds up all operations. Debts and expired points must not lift an allowed refund above its limits. */
    private RefundPlanner.Plan plan(Turn turn, SaleRefund blank, long leastHeight) {
        long maxUnits = rules.policy(turn.issuer().wallet().value())
                .map(policy -> policy.assets().get(turn.sale().terms().asset()))
                .map(limits -> Math.min(
                        Objects.requireNonNullElse(limits.maxTransfer(), Long.MAX_VALUE),
                        Objects.requireNonNullElse(limits.approvalAbove(), Long.MAX_VALUE)))
                .orElse(Long.MAX_VALUE);
        return positions.plan(turn.card(), turn.sale(), blank, leastHeight, maxUnits);
    }

    private Optional<Acceptance> order(Turn turn, RefundPlanner.Plan plan, String actor, Runnable alongside) {
        Consumer<SaleStep> record = step -> store.add(
                turn.card().holding(),
                turn.card().size(),
                plan.refunds().stream()
                        .map(each -> new Addition(each.sale(), each.refund().with(step)))
                        .toList());
        if (plan.operations().isEmpty()) {
            store.together(() -> {
                record.accept(SaleStep.DONE);
                alongside.run();
            });
            return Optional.empty();
        }
        SaleRefund first = plan.refunds().getFirst().refund();
        PreparedTransfer prepared = orders.prepareRefund(
                turn.issuer(),
                plan.operations(),
                RefundMemo.of(turn.sale(), first),
                SaleRefund.KEY + first.id(),
                actor);
        Acceptance acceptance = orders.order(prepared, transfer -> {
            record.accept(SaleStep.pending(transfer.id()));
            alongside.run();
        });
        if (acceptance.replayed()) {
            // The backup of an earlier version has the transfer without its refund.
            record.accept(SaleStep.pending(acceptance.transfer().id()));
        }
        return Optional.of(acceptance);
    }

    /** Continues a request or settles debts. Returns the transfer for which the card waits then. */
    Optional<TransferId> advance(Holding first) {
        Holding holding = positions.history(first).holding();
        Optional<Long> wakes = store.wakes(holding);
        History card = positions.history(holding);
        if (card.awaited().isPresent()) {
            return card.awaited();
        }
        Optional<Sale> unfinished = card.unfinished().flatMap(sales::find);
        if (unfinished.isPresent()) {
            return proceed(unfinished.get(), holding);
        }
        if (wakes.isEmpty()) {
            return Optional.empty();
        }
        // A credit in a later block makes the card due again.
        long height = ledger.followedHeight(holding.network());
        Optional<Sale> debtor = positions.debtors(card).stream().findFirst();
        if (debtor.isEmpty()
                || Assets.unexpired(assets.lots(holding.account(), holding.asset(), height), holding.asset())
                        .isEmpty()) {
            store.rest(holding, wakes.get(), !card.owing().isEmpty());
            return Optional.empty();
        }
        return attempt(
                "the debt of sale " + debtor.get().terms().id(),
                () -> settle(turn(debtor.get(), holding, false), height),
                _ -> store.postpone(holding, wakes.get(), clock.millis() + AFTER_REFUSAL_MILLIS));
    }

    private Optional<TransferId> settle(Turn turn, long height) {
        if (turn.awaited().isPresent() || turn.sale().owed() == 0) {
            return turn.awaited();
        }
        SaleRefund blank = CardPositions.settlement(turn.sale(), turn.today(), clock.millis());
        RefundPlanner.Plan plan = plan(turn, blank, height);
        return plan.operations().isEmpty() ? Optional.empty() : orderLater(turn, plan);
    }

    private Optional<TransferId> proceed(Sale sale, Holding holding) {
        SaleRefund request = sale.requests().stream()
                .filter(SaleRefund::isUnfinished)
                .findFirst()
                .orElse(null);
        if (request == null
                || (sale.isWaiting()
                        && !(sale.isPostponed() && request.origin().rest().earned() == 0))) {
            return sale.awaited();
        }
        Consumer<Transfer.Reason> end = reason -> {
            SaleRefund blank =
                    next(sale, request, request.day()).with(new SaleStep(SaleStep.State.FAILED, null, reason));
            store.add(holding, null, List.of(new Addition(sale, blank)));
        };
        List<SaleStep> failed = sale.refunds().stream()
                .filter(each -> each.requestId().equals(request.id()))
                .map(SaleRefund::step)
                .filter(SaleStep::isFailed)
                .toList();
        if (failed.size() >= MAX_FAILURES) {
            end.accept(Objects.requireNonNull(failed.getLast().reason()));
            return Optional.empty();
        }
        return attempt("refund " + request.id(), () -> proceed(turn(sale, holding, true), request.id()), end);
    }

    private Optional<TransferId> proceed(Turn turn, String id) {
        SaleRefund request = turn.sale().refund(id).orElseThrow();
        if (turn.awaited().isPresent() || !request.isUnfinished()) {
            return turn.awaited();
        }
        return orderLater(turn, plan(turn, next(turn.sale(), request, turn.today()), 0));
    }

    /** Somebody else may have undone a part since the request was accepted. */
    private SaleRefund next(Sale sale, SaleRefund request, Day day) {
        Rest asked = request.origin().rest();
        Rest rest = new Rest(Math.min(asked.spent(), sale.spentLeft()), Math.min(asked.earned(), sale.earnedLeft()));
        return SaleRefund.blank(request.nextId(sale), day, clock.millis(), null, Origin.of(request.id(), rest));
    }

    private Optional<TransferId> orderLater(Turn turn, RefundPlanner.Plan plan) {
        return order(turn, plan, Transition.WALLET, () -> {})
                .map(acceptance -> acceptance.transfer().id());
    }

    /** A refusal is final, unless the lots or the sale have changed since the plan. */
    private static Optional<TransferId> attempt(
            String subject, Supplier<Optional<TransferId>> step, Consumer<Transfer.Reason> giveUp) {
        List<TransferId> awaited = new ArrayList<>();
        BackgroundOrders.refusal(subject, () -> step.get().ifPresent(awaited::add))
                .filter(reason -> !SaleRefund.OUTDATED.contains(reason.code())
                        && !reason.code().equals(WalletProblem.SALE_PENDING.code()))
                .ifPresent(reason -> {
                    LOG.warnf("could not continue %s: %s", subject, reason.detail());
                    giveUp.accept(reason);
                });
        return awaited.stream().findFirst();
    }
}
