package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.CurrentNetwork;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.shop.order.IssuerAccounts;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.dbrestore.BlockTrigger;
import dev.rensa.wallet.transfer.fate.Fate;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;

/** Gives the points that sales earn. Thread-safe. */
@Singleton
public final class Earnings {

    /** The time that a waiting request has to order the points itself. */
    static final long DUE_AFTER_MILLIS = 1_000;

    static final long RETRY_MILLIS = 3_000;

    private static final long MAX_PAUSE_MILLIS = 600_000;

    /** The wallet has read all blocks since a sale of this age, so the nodes are not asked for its refunds. */
    static final long NEW_FOR_MILLIS = 30_000;

    /** A refused order waits for this fraction of its sale's age, so that lasting refusals cost little. */
    private static final long AGE_PER_PAUSE = 10;

    /** Sales of one round that are ordered at the same time, so that they share commits. */
    private static final int MAX_AT_ONCE = 32;

    /** Refusals that no later attempt can overcome. */
    private static final Set<String> LASTING =
            Set.of(WalletProblem.OTHER_NETWORK.code(), WalletProblem.ORDER_PAID.code());

    private static final Transfer.Reason UNDONE =
            new Transfer.Reason(WalletProblem.ORDER_UNDONE.code(), "the sale was undone before its points were given");

    private final BlockTrigger trigger;
    private final RecoveryPhase phase;
    private final SaleStore store;
    private final EarningStore earnings;
    private final SharedEarnings shared;
    private final ForwardedEarnings forwarded;
    private final ForgottenSales forgotten;
    private final LedgerRefunds ledger;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;
    private final SpendingRules rules;
    private final Assets assets;
    private final Nodes nodes;
    private final Clock clock;
    private volatile int atOnce = MAX_AT_ONCE;

    public Earnings(
            SaleStore store,
            EarningStore earnings,
            ForwardedEarnings forwarded,
            ForgottenSales forgotten,
            LedgerRefunds ledger,
            AssetOrders orders,
            IssuerAccounts issuers,
            SpendingRules rules,
            Assets assets,
            Nodes nodes,
            Clock clock,
            RecoveryPhase phase,
            BlockTrigger trigger) {
        this.trigger = trigger;
        this.phase = phase;
        this.store = store;
        this.earnings = earnings;
        this.shared = new SharedEarnings(earnings, orders, issuers, assets, nodes, clock, phase);
        this.forwarded = forwarded;
        this.forgotten = forgotten;
        this.ledger = ledger;
        this.orders = orders;
        this.issuers = issuers;
        this.rules = rules;
        this.assets = assets;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Refuses a sale before anything is spent, if it is known that the issuer cannot give its points. */
    void requirePossible(Sale.Terms terms) {
        Account issuer = issuers.of(terms.asset());
        forgotten.requireUngiven(terms, issuer::key);
        String wallet = issuer.wallet().value();
        AssetDefinition asset = assets.definition(terms.asset());
        rules.policy(wallet).ifPresent(policy -> {
            rules.requireAllowedAtOnce(policy, Spending.of(List.of(issue(terms)), assets::definition, Amount.ZERO));
            rules.requireRoom(wallet, policy, asset, terms.earned());
        });
        long growth = terms.earned() - terms.spent();
        if (asset.cap() != 0 && growth > 0 && growth > asset.cap() - outstanding(asset)) {
            throw new ProblemException(
                    RejectionReason.CAP_EXCEEDED,
                    "giving " + asset.format(terms.earned()) + " would exceed the cap of " + asset.format(asset.cap()));
        }
    }

    private long outstanding(AssetDefinition asset) {
        return assets.ask(node -> node.asset(asset.id().toHex()))
                .map(view -> view.totals().outstanding())
                .orElse(0L);
    }

    /** Prepares the issue of a new sale that spends nothing. */
    PreparedTransfer prepareFirst(Sale.Terms terms, String actor) {
        PreparedTransfer prepared = prepare(terms, 1, actor);

        forgotten.requireUngiven(terms, prepared.request().from()::key);
        return prepared;
    }

    /** Prepares the issue. Attempts are counted from 1, and each has its own idempotency key. */
    private PreparedTransfer prepare(Sale.Terms terms, int attempt, String actor) {
        String key = key(terms.id(), attempt);
        return orders.prepare(
                issuers.of(terms.asset()), assets.definition(terms.asset()), issue(terms), terms.order(), key, actor);
    }

    /** The idempotency key of an attempt. Signatures depend on it, so it must never change. */
    public static String key(String saleId, int attempt) {
        return Sale.EARNING_KEY + saleId + (attempt == 1 ? "" : " " + attempt);
    }

    static Issue issue(Sale.Terms terms) {
        String memo = ShopMark.of(terms.shop(), terms.till()).on(terms.order());
        return new Issue(terms.asset(), terms.holder(), Placeholders.DEFAULT_LAST_DAY, terms.earned(), memo);
    }

    /** Lets the points of a sale that was just accepted share a transaction with others. */
    void expect(Sale.Terms accepted) {
        shared.expect(accepted);
    }

    /** Reads a sale again, and orders its points if their time has come. */
    public Sale advance(String id) {
        shared.orderWith(id);
        return orderIfOwed(id);
    }

    private Sale orderIfOwed(String id) {
        boolean mayShare = shared.expects(id);
        Sale sale = store.find(id).orElseThrow();
        if (!sale.owesPoints()) {
            return sale;
        }
        if (mayShare) {
            shared.orderWith(id);
            shared.forget(id);
            return orderIfOwed(id);
        }
        BackgroundOrders.refusal("the points of sale " + id, () -> give(sale)).ifPresent(refusal -> {
            if (LASTING.contains(refusal.code())) {
                store.giveUpEarning(id, refusal);
            } else {
                store.postponeEarning(id, refusal, nextAttemptMillis(sale, clock.millis()));
            }
        });
        return store.find(id).orElseThrow();
    }

    static long nextAttemptMillis(Sale refused, long now) {
        return now + Math.clamp((now - refused.terms().atMillis()) / AGE_PER_PAUSE, RETRY_MILLIS, MAX_PAUSE_MILLIS);
    }

    /** The database may have forgotten that the sale was undone. It then gets only an issue that the ledger has. */
    private void give(Sale sale) {
        Sale.Terms terms = sale.terms();
        CurrentNetwork.require(nodes, "the sale", terms.network());
        boolean isNew = terms.atMillis() >= clock.millis() - NEW_FOR_MILLIS;
        trigger.requestBlock(() -> orders.issuer(terms.asset()));
        if (!phase.allows(RecoveryNeed.EVERYTHING) || !forgotten.areExamined(terms.network(), terms.holder())) {
            return;
        }
        forgotten.requireUngiven(terms, () -> issuers.of(terms.asset()).key());
        Optional<EarningStore.ForgottenLine> forgottenLine =
                earnings.forgottenLine(terms).filter(line -> line.units() == terms.earned());
        if (forgottenLine.isPresent()) {
            forgottenLine
                    .map(EarningStore.ForgottenLine::transfer)
                    .ifPresent(transfer -> earnings.link(terms.id(), transfer));
        } else if (!ledger.isRefunded(sale, !isNew)) {
            giveOrForward(terms);
        } else if (BackgroundOrders.refusal("the points of sale " + terms.id(), () -> give(terms, orders::recognise))
                .isPresent()) {
            store.giveUpEarning(terms.id(), UNDONE);
            var _ = ledger.complete(store.find(terms.id()).orElseThrow(), false);
        }
    }

    private void giveOrForward(Sale.Terms terms) {
        try {
            give(terms, orders::order);
        } catch (TransferRefusedException e) {
            if (!e.document().code().equals(RejectionReason.ACCOUNT_FROZEN.code()) || !forwarded.give(terms)) {
                throw e;
            }
        }
    }

    /** Passes over the attempts that the ledger has refused. Their nonces are used, so they are never paid. */
    private void give(Sale.Terms terms, BiFunction<PreparedTransfer, Companion, Acceptance> order) {
        int attempt = 1;
        while (!tryToGive(terms, attempt, order)) {
            attempt++;
        }
    }

    /** False if this attempt was made before, and has ended unpaid. */
    private boolean tryToGive(
            Sale.Terms terms, int attempt, BiFunction<PreparedTransfer, Companion, Acceptance> order) {
        String actor = terms.till().isEmpty() ? Transition.WALLET : "key:" + terms.till();
        Acceptance acceptance;
        try {
            acceptance =
                    order.apply(prepare(terms, attempt, actor).withoutDeadline(), earnings.naming(List.of(terms.id())));
        } catch (TransferRefusedException e) {
            if (e.problem() != WalletProblem.IDEMPOTENCY_KEY_REUSED) {
                throw e;
            }
            // Another account of this wallet was the issuer then. The sale names that attempt unless it was refused.
            return !store.find(terms.id()).orElseThrow().owesPoints();
        }
        if (wasRefused(acceptance.transfer())) {
            return false;
        }
        if (acceptance.replayed()) {
            store.earn(terms.id(), acceptance.transfer().id());
        }
        return true;
    }

    /** Whether an issue has ended unpaid, and is to be ordered again. One that somebody has cancelled is not. */
    public static boolean wasRefused(Transfer issue) {
        return !issue.state().isOpen()
                && (Obstacle.isRuleCode(issue.reasonCode()) || Fate.ENDED_BEFORE.equals(issue.reasonCode()));
    }

    /** Lets each round handle its sales one after the other, so that a simulation can be repeated. */
    public void workInTurn() {
        atOnce = 1;
    }

    /** Continues the sales that no request waits for. */
    public void round() {
        shared.orderAll();
        long now = clock.millis();
        store.claimDue(now, now + RETRY_MILLIS).stream()
                .gather(Gatherers.mapConcurrent(atOnce, this::orderIfOwed))
                .filter(sale -> sale.spending().isFailed())
                .forEach(sale -> store.giveUpEarning(
                        sale.terms().id(),
                        Objects.requireNonNull(sale.spending().reason())));
    }
}
