package dev.rensa.wallet.shop.sale.restore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleStore;
import dev.rensa.wallet.shop.sale.TillRefunds;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** The periodic job that examines each forgotten transaction, and reads the refunds of returned sales. Thread-safe. */
@Singleton
public final class ReturningSales {

    private static final long RETRY_MILLIS = 2_000;

    /** Customers whose sales return at the same time, so that they share commits. */
    private static final int MAX_AT_ONCE = 32;

    private final ForgottenStore forgotten;
    private final SaleEvidence evidence;
    private final SaleRebuilder rebuilder;
    private final SaleStore sales;
    private final ReturnStore returns;
    private final TillRefunds refunds;
    private final ApiKeyStore keys;
    private final Nodes nodes;
    private final Clock clock;
    private volatile int atOnce = MAX_AT_ONCE;

    public ReturningSales(
            ForgottenStore forgotten,
            SaleEvidence evidence,
            SaleRebuilder rebuilder,
            SaleStore sales,
            ReturnStore returns,
            TillRefunds refunds,
            ApiKeyStore keys,
            Nodes nodes,
            Clock clock) {
        this.forgotten = forgotten;
        this.evidence = evidence;
        this.rebuilder = rebuilder;
        this.sales = sales;
        this.returns = returns;
        this.refunds = refunds;
        this.keys = keys;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Lets each round handle its sales one after the other, so that a simulation can be repeated. */
    public void workInTurn() {
        atOnce = 1;
    }

    public void round() {
        nodes.network().map(Network::hash).ifPresent(network -> {
            long now = clock.millis();
            List<Transaction> due = forgotten.claimDue(network, now, now + RETRY_MILLIS);
            Map<PublicKey, Set<String>> tills = due.isEmpty() ? Map.of() : tillsByShop();
            due.stream().collect(Collectors.groupingBy(SaleEvidence::holderIn)).values().stream()
                    .gather(Gatherers.mapConcurrent(
                            atOnce,
                            own -> own.stream()
                                    .filter(each -> examine(network, each, tills))
                                    .toList()))
                    .flatMap(List::stream)
                    .forEach(examined -> forgotten.markExamined(examined.id()));
            returns.claimDue(now, now + RETRY_MILLIS).forEach(this::readRefunds);
        });
    }

    /** Revoked keys count too. */
    private Map<PublicKey, Set<String>> tillsByShop() {
        Map<PublicKey, Set<String>> tills = new HashMap<>();
        for (ApiKey key : keys.list()) {
            Till till = key.till();
            if (till != null) {
                tills.computeIfAbsent(till.shop(), _ -> new HashSet<>()).add(key.name());
            }
        }
        return tills;
    }

    /** False if it must be examined again later. */
    private boolean examine(BlockHash network, Transaction transaction, Map<PublicKey, Set<String>> tills) {
        AtomicBoolean isDone = new AtomicBoolean();
        Optional<Transfer.Reason> refusal =
                BackgroundOrders.attempt("the sale of transaction " + transaction.id(), () -> {
                    Optional<Account> issuer = evidence.issuerOfLines(network, transaction);
                    if (issuer.isPresent()) {
                        // Its sales wait for it, so it stays due until a transfer has taken it.
                        var _ = BackgroundOrders.refusal(
                                "the earnings of transaction " + transaction.id(),
                                () -> rebuilder.recogniseLines(network, issuer.get(), (AssetTransaction) transaction));
                        return;
                    }
                    rebuilder.dismiss(network, transaction);
                    evidence.of(network, transaction, tills.keySet())
                            .ifPresent(trace -> rebuilder.rebuild(
                                    network,
                                    trace,
                                    tills.getOrDefault(trace.first().shop(), Set.of())));
                    noteRefunds(transaction);
                    isDone.set(true);
                });
        return isDone.get() || refusal.isPresent();
    }

    /** A till may have repeated a sale before this job came to it. That sale lacks its refunds too. */
    private void noteRefunds(Transaction transaction) {
        if (transaction instanceof AssetTransaction signed) {
            signed.operations().stream()
                    .filter(Reversal.class::isInstance)
                    .map(SaleEvidence::orderIn)
                    .distinct()
                    .forEach(order -> evidence.payer(SaleEvidence.holderIn(signed))
                            .ifPresent(holder -> returns.requestRefunds(holder.wallet(), order)));
        }
    }

    private void readRefunds(String id) {
        Sale sale = sales.find(id).orElseThrow();
        if (rebuilder.addForgottenEarning(sale)) {
            return;
        }
        if (!sale.spending().isPending()
                && (sale.isPostponed() || !sale.earning().isPending())
                && refunds.reconcile(id)) {
            returns.markReconciled(id);
        }
    }
}
