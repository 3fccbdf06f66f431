package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.asset.LinePacker;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.shop.order.IssuerAccounts;
import dev.rensa.wallet.shop.sale.RefundStore.Holding;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Orders the points of the new sales that a block has paid, with as few transfers as possible. {@link Earnings} orders
 * whatever this leaves, one sale at a time. Thread-safe.
 */
final class SharedEarnings {

    /** The first pass may have begun before the caller's sale was paid. */
    private static final int PASSES_TO_AWAIT = 2;

    private static final Logger LOG = Logger.getLogger(SharedEarnings.class);

    private final RecoveryPhase phase;
    private final EarningStore store;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;
    private final Assets assets;
    private final Nodes nodes;
    private final Clock clock;

    /** Only the sales that this process has accepted, so that replicas do not compete for them. */
    private final Map<String, Sale.Terms> expected = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable CompletableFuture<Boolean>> running = new AtomicReference<>();

    SharedEarnings(
            EarningStore store,
            AssetOrders orders,
            IssuerAccounts issuers,
            Assets assets,
            Nodes nodes,
            Clock clock,
            RecoveryPhase phase) {
        this.phase = phase;
        this.store = store;
        this.orders = orders;
        this.issuers = issuers;
        this.assets = assets;
        this.nodes = nodes;
        this.clock = clock;
    }

    void expect(Sale.Terms accepted) {
        expected.put(accepted.id(), accepted);
    }

    boolean expects(String saleId) {
        return expected.containsKey(saleId);
    }

    void forget(String saleId) {
        expected.remove(saleId);
    }

    /** Returns when a pass has seen this sale in its present state. */
    void orderWith(String saleId) {
        orderWhile(() -> expects(saleId));
    }

    void orderAll() {
        orderWhile(() -> !expected.isEmpty());
    }

    private void orderWhile(BooleanSupplier isNeeded) {
        for (int passes = 0; passes < PASSES_TO_AWAIT && isNeeded.getAsBoolean(); passes++) {
            CompletableFuture<Boolean> own = new CompletableFuture<>();
            CompletableFuture<Boolean> other = running.compareAndExchange(null, own);
            if (other == null) {
                try {
                    pass();
                    return;
                } finally {
                    running.set(null);
                    own.complete(true);
                }
            }
            other.join();
        }
    }

    private void pass() {
        long oldest = clock.millis() - Earnings.NEW_FOR_MILLIS;
        expected.values().removeIf(each -> each.atMillis() < oldest);
        if (expected.size() < 2 || !phase.allows(RecoveryNeed.EVERYTHING)) {
            return;
        }

        List<Sale.Terms> paid = store.shareable(List.copyOf(expected.values()));
        try {
            nodes.network().ifPresent(network -> groups(network, paid).forEach(group -> order(network, group)));
        } finally {
            paid.forEach(each -> forget(each.id()));
        }
    }

    /** A revocation names a transaction and a holder, so a group has each holder once. */
    private static List<List<AssetOperation>> groups(Network network, List<Sale.Terms> paid) {
        Map<Holding, Integer> visits = new HashMap<>();
        Map<Map.Entry<AssetId, Integer>, List<AssetOperation>> groups = new LinkedHashMap<>();
        for (Sale.Terms sale : paid) {
            if (sale.network().equals(network.hash())) {
                int visit = visits.merge(Holding.of(sale), 1, Integer::sum);
                groups.computeIfAbsent(Map.entry(sale.asset(), visit), _ -> new ArrayList<>())
                        .add(Earnings.issue(sale));
            }
        }
        return groups.values().stream().filter(group -> group.size() > 1).toList();
    }

    private void order(Network network, List<AssetOperation> group) {

        BackgroundOrders.refusal("shared earnings", () -> give(network, group))
                .ifPresent(refusal -> LOG.debugf("earnings are ordered one by one: %s", refusal.detail()));
    }

    private void give(Network network, List<AssetOperation> group) {
        AssetId asset = group.getFirst().asset();
        Account issuer = issuers.of(asset);
        for (OperationList some : LinePacker.pack(assets.definition(asset), group, 0, network.maxTransactionBytes())) {
            List<String> sales = some.requested().stream()
                    .map(line -> Sale.idIn(network.hash(), line).orElseThrow())
                    .toList();
            String key = EarningKeys.SHARED + UUID.randomUUID();
            var _ = orders.order(orders.prepareLines(issuer, some.requested(), key), store.naming(sales));
        }
    }
}
