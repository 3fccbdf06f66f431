package dev.rensa.wallet.sale;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.AssetOrders;
import dev.rensa.wallet.payment.CurrentNetwork;
import dev.rensa.wallet.payment.IssuerAccounts;
import dev.rensa.wallet.payment.LaterOrders;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.stream.Gatherers;

/** Gives the points that sales earn. Thread-safe. */
@Singleton
public final class Earnings {

    /** The time that a waiting request has to order the points itself. */
    static final long DUE_AFTER_MILLIS = 1_000;

    private static final long RETRY_MILLIS = 3_000;

    /** Sales of one round that are ordered at the same time, so that they share commits. */
    private static final int MAX_AT_ONCE = 32;

    private final SaleStore store;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;
    private final SpendingRules rules;
    private final Assets assets;
    private final Nodes nodes;
    private final Clock clock;

    public Earnings(
            SaleStore store,
            AssetOrders orders,
            IssuerAccounts issuers,
            SpendingRules rules,
            Assets assets,
            Nodes nodes,
            Clock clock) {
        this.store = store;
        this.orders = orders;
        this.issuers = issuers;
        this.rules = rules;
        this.assets = assets;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Refuses a sale before anything is spent, if it is known that the issuer cannot give its points. */
    void requirePossible(Sale.Terms terms) {
        String wallet = issuers.of(terms.asset()).wallet().value();
        rules.policy(wallet)
                .ifPresent(policy -> rules.requireAllowedAtOnce(
                        wallet, policy, Spending.of(List.of(issue(terms)), assets::definition, Amount.ZERO)));
    }

    Acceptance order(Sale.Terms terms, String actor, Companion row) {
        return orders.order(
                issuers.of(terms.asset()), List.of(issue(terms)), terms.order(), "earn " + terms.id(), actor, row);
    }

    private static Issue issue(Sale.Terms terms) {
        String memo = ShopMark.of(terms.shop(), terms.till()).on(terms.order());
        return new Issue(terms.asset(), terms.holder(), Placeholders.DEFAULT_LAST_DAY, terms.earned(), memo);
    }

    /** Reads a sale again, and orders its points if their time has come. */
    public Sale advance(String id) {
        Sale sale = store.find(id).orElseThrow();
        if (!sale.earning().isPending()
                || sale.earning().transfer() != null
                || !sale.spending().isFinal()) {
            return sale;
        }
        LaterOrders.attempt("the points of sale " + id, () -> give(sale.terms()))
                .ifPresent(refusal -> store.giveUpEarning(id, refusal));
        return store.find(id).orElseThrow();
    }

    private void give(Sale.Terms terms) {
        CurrentNetwork.require(nodes, "the sale", terms.network());
        String actor = terms.till().isEmpty() ? Transition.WALLET : "key:" + terms.till();
        Acceptance acceptance = order(terms, actor, transfer -> store.earn(terms.id(), transfer.id()));
        if (acceptance.replayed()) {
            store.earn(terms.id(), acceptance.transfer().id());
        }
    }

    /** Continues the sales that no request waits for. */
    public void round() {
        long now = clock.millis();
        store.claimDue(now, now + RETRY_MILLIS).stream()
                .gather(Gatherers.mapConcurrent(MAX_AT_ONCE, this::advance))
                .filter(sale -> sale.spending().isFailed())
                .forEach(sale -> store.giveUpEarning(
                        sale.terms().id(),
                        Objects.requireNonNull(sale.spending().reason())));
    }
}
