package dev.rensa.bench.disk;

import dev.rensa.bench.database.BenchPostgres;
import dev.rensa.bench.database.ServiceTables;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Measures the disk usage of node, wallet and explorer per payment and per block. Wallet and explorer
 * each run twice on one network, with SQLite and with PostgreSQL. A quiet block holds a single payment.
 */
public final class DiskBench {
    /** More validators would take most of the run time, and would only add signatures to each block. */
    private static final int VALIDATORS = 1;

    /** The ratio of a wallet's payments in one step to the number of quiet blocks. */
    private static final int QUIET_BLOCK_DIVISOR = 10;

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final List<String> DATABASES = List.of("SQLite", "PostgreSQL");

    /** These tables hold only the latest blocks and stop growing, so the results exclude these tables. */
    private static final Set<String> BOUNDED_TABLES =
            Set.of("undo", "followed_block", "told", "seen_block", "passport_page");

    /** A result's note lists only tables that grow by at least this many bytes per payment or block. */
    private static final int LISTED_BYTES = 20;

    private final Report report;
    private final int payments;
    private final FundedAccount payer = new FundedAccount(0);
    private final List<MeasuredShop> shops = new ArrayList<>();
    private final List<LocalExplorer> explorers = new ArrayList<>();
    private final List<ServiceTables> indexes = new ArrayList<>();

    /** The bytes of each table of each store, at a height. */
    private record Sizes(long height, Map<String, Map<String, Long>> stores) {}

    /** What a step added. */
    private record Growth(Sizes before, Sizes after) {
        long blocks() {
            return after.height() - before.height();
        }

        Map<String, Long> tables(String store) {
            Map<String, Long> added =
                    new TreeMap<>(Objects.requireNonNull(after.stores().get(store)));
            Objects.requireNonNull(before.stores().get(store))
                    .forEach((table, bytes) -> added.merge(table, -bytes, Long::sum));
            added.keySet().removeAll(BOUNDED_TABLES);
            return added;
        }

        long bytes(String store) {
            return tables(store).values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private DiskBench(Report report, int payments) {
        this.report = report;
        this.payments = payments;
    }

    /** Runs the benchmark. Each wallet makes {@code payments} in a step. */
    public static void run(Report report, Path directory, int payments) {
        new DiskBench(report, Math.max(QUIET_BLOCK_DIVISOR, payments)).run(directory);
    }

    private void run(Path directory) {
        try (BenchPostgres postgres = new BenchPostgres(directory);
                DefaultNetwork validators = new DefaultNetwork(directory, VALIDATORS, List.of(payer))) {
            try {
                validators.start();
                startServices(validators.network(), postgres);
                measure(validators);
            } finally {
                shops.forEach(MeasuredShop::close);
                explorers.forEach(LocalExplorer::close);
            }
        }
    }

    private void startServices(LocalNetwork network, BenchPostgres postgres) {
        String sqlite = "jdbc:sqlite:" + network.directory();
        shops.add(
                new MeasuredShop(network, "wallet", Map.of(), new ServiceTables(sqlite + "/wallet/wallet.db"), "ONE"));
        explorers.add(new LocalExplorer(network, "explorer", Map.of()));
        indexes.add(new ServiceTables(sqlite + "/explorer/explorer.db"));

        Map<String, String> ofWallet = postgres.settings("wallet");
        String url = Objects.requireNonNull(ofWallet.get("rensa.wallet.postgresql.url"));
        ServiceTables walletTables = new ServiceTables(url + "?user=postgres");
        walletTables.execute("CREATE DATABASE explorer");
        String explorerUrl = url.replaceFirst("postgres$", "explorer");
        Map<String, String> ofExplorer = new HashMap<>(postgres.settings("explorer"));
        ofExplorer.put("rensa.explorer.postgresql.url", explorerUrl);
        shops.add(new MeasuredShop(network, "wallet-postgresql", ofWallet, walletTables, "TWO"));
        explorers.add(new LocalExplorer(network, "explorer-postgresql", ofExplorer));
        indexes.add(new ServiceTables(explorerUrl + "?user=postgres"));
        explorers.forEach(LocalExplorer::start);
        explorers.forEach(LocalExplorer::awaitReady);
    }

    private void measure(DefaultNetwork validators) {
        for (MeasuredShop shop : shops) {
            send(
                    validators,
                    Address.parse(shop.open(), validators.genesis().addressPrefix())
                            .key(),
                    Amount.ofCoins(10_000));
        }
        inBothShops(MeasuredShop::supplyCustomers);
        inBothShops(shop -> shop.payCoins(payments / 4));
        LocalNetwork network = validators.network();
        Growth coins = step(network, sizes(network), shop -> shop.payCoins(payments));
        Growth assets = step(network, coins.after(), shop -> shop.payPoints(payments));
        int singles = payments / QUIET_BLOCK_DIVISOR;
        report.progress(singles + " blocks with one payment each");
        for (int i = 0; i < singles; i++) {
            send(validators, new FundedAccount(1).publicKey(), Amount.ofMon(1));
        }
        Growth quiet = new Growth(assets.after(), sizes(network));
        // BlockBytes measures the node's bytes per block and per coin payment, because both need old blocks.
        addPayment("node", "asset", assets, bytesPerBlock("node", coins, quiet, singles));
        for (String database : DATABASES) {
            String store = "explorer, " + database;
            double block = bytesPerBlock(store, coins, quiet, singles);
            addPayment(store, "coin", coins, block);
            addPayment(store, "asset", assets, block);
            add(store + ": block", block, quiet, store, quiet.blocks());
        }
        for (String database : DATABASES) {
            String store = "wallet, " + database;
            add(store + ": coin payment", (double) coins.bytes(store) / payments, coins, store, payments);
            add(store + ": asset payment", (double) assets.bytes(store) / payments, assets, store, payments);
        }
    }

    /** Full and quiet blocks give two equations for the bytes of a payment and of a block. */
    private double bytesPerBlock(String store, Growth coins, Growth quiet, int singles) {
        int totalPayments = payments * shops.size();
        double determinant = (double) totalPayments * quiet.blocks() - (double) singles * coins.blocks();
        return ((double) totalPayments * quiet.bytes(store) - (double) singles * coins.bytes(store)) / determinant;
    }

    private void addPayment(String store, String kind, Growth growth, double bytesPerBlock) {
        int totalPayments = payments * shops.size();
        double bytes = (growth.bytes(store) - bytesPerBlock * growth.blocks()) / totalPayments;
        add(store + ": " + kind + " payment", bytes, growth, store, totalPayments);
    }

    private void add(String what, double bytes, Growth growth, String store, long count) {
        String shares = growth.tables(store).entrySet().stream()
                .filter(table -> table.getValue() / count >= LISTED_BYTES)
                .map(table -> String.format(Locale.ROOT, "%s %,d", table.getKey(), table.getValue() / count))
                .collect(Collectors.joining(", "));
        report.add(Figure.of(what, bytes, "bytes").withNote(growth.blocks() + " blocks; " + shares));
    }

    private Growth step(LocalNetwork network, Sizes before, Consumer<MeasuredShop> work) {
        report.progress(String.format(Locale.ROOT, "%,d payments in each wallet", payments));
        inBothShops(work);
        return new Growth(before, sizes(network));
    }

    private void inBothShops(Consumer<MeasuredShop> work) {
        shops.stream()
                .map(shop -> CompletableFuture.runAsync(() -> work.accept(shop), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Returns when the transfer is final. */
    private void send(DefaultNetwork validators, PublicKey recipient, Amount amount) {
        NodeClient node = validators.network().nodes().getFirst().client();
        String address = new Address(validators.genesis().addressPrefix(), recipient).toString();
        long expected = node.account(address).balance() + amount.mon();
        node.submit(List.of(payer.transfer(validators.genesis().networkHash(), recipient, amount, Amount.ZERO)));
        Await.until(
                "a transfer is final",
                TIMEOUT,
                validators.network()::summary,
                () -> node.account(address).balance() == expected);
    }

    private Sizes sizes(LocalNetwork network) {
        network.awaitAgreement();
        long height = network.nodes().getFirst().client().status().height();
        Map<String, Map<String, Long>> stores = new LinkedHashMap<>();
        stores.put(
                "node",
                LedgerBytes.of(
                        network.directory().resolve(network.nodes().getFirst().name())));
        for (int i = 0; i < DATABASES.size(); i++) {
            LocalExplorer explorer = explorers.get(i);
            Await.until(
                    "the chain is indexed",
                    TIMEOUT,
                    network::summary,
                    () -> explorer.client().get("/api/index").path("height").asLong() >= height);
            stores.put("explorer, " + DATABASES.get(i), indexes.get(i).bytes());
            stores.put("wallet, " + DATABASES.get(i), shops.get(i).settledBytes(height));
        }
        return new Sizes(height, stores);
    }
}
