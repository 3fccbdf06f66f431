package dev.rensa.bench.disk;

import dev.rensa.bench.database.ServiceTables;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** A wallet service in which customers pay a shop. */
final class MeasuredShop implements AutoCloseable {
    private static final int CUSTOMERS = 50;

    private static final Duration BOUND = Duration.ofMinutes(5);

    private final LocalNetwork network;
    private final ServiceTables tables;
    private final String symbol;
    private final LocalWallet wallet;
    private String shopId = "";
    private List<String> customerIds = List.of();
    private int orders;

    /** Starts the wallet. */
    MeasuredShop(LocalNetwork network, String name, Map<String, String> database, ServiceTables tables, String symbol) {
        this.network = network;
        this.tables = tables;
        this.symbol = symbol;
        this.wallet = new LocalWallet(network, name, database);
        wallet.start();
    }

    /** Creates the wallets, and returns the shop's address. */
    String open() {
        wallet.awaitReady();
        Rensa rensa = wallet.client();
        RensaWallet shop = rensa.wallets().create(NewWallet.labelled("shop"));
        shopId = shop.id();
        customerIds = IntStream.range(0, CUSTOMERS)
                .mapToObj(n -> rensa.wallets()
                        .create(NewWallet.labelled("customer " + n))
                        .id())
                .toList();
        return shop.address();
    }

    /** Gives coins and points to the customers, once the shop has coins. */
    void supplyCustomers() {
        RensaWallet shop = shop();
        Await.until(
                "the shop has coins",
                BOUND,
                network::summary,
                () -> shop.coins().mon() > 0);
        shop.define(NewAsset.of(symbol, "Points")).sendAndWait();
        pay(CUSTOMERS, (customer, _) -> shop.pay(Coins.of(10), customer.address()));
        pay(CUSTOMERS, (customer, _) -> shop.issue(Quantity.of(1_000_000_000, symbol), customer.address()));
    }

    void payCoins(int count) {
        RensaWallet shop = shop();
        long before = shop.coins().mon();
        pay(count, (customer, order) -> customer.pay(Coins.ofMon(price(order)), shop.address()));
        long expected = before + lastPrices(count);
        Await.until(
                "the shop has each payment once",
                BOUND,
                network::summary,
                () -> shop.coins().mon() == expected);
    }

    void payPoints(int count) {
        RensaWallet shop = shop();
        long before = shop.balance(symbol).value().longValueExact();
        pay(count, (customer, order) -> customer.pay(Quantity.of(price(order), symbol), shop.address()));
        long expected = before + lastPrices(count);
        Await.until(
                "the shop has each payment once",
                BOUND,
                network::summary,
                () -> shop.balance(symbol).value().longValueExact() == expected);
    }

    private static long price(int order) {
        return 100 + order * 7919L % 5_000;
    }

    private long lastPrices(int count) {
        return IntStream.range(orders - count, orders)
                .mapToLong(MeasuredShop::price)
                .sum();
    }

    private void pay(int count, BiFunction<RensaWallet, Integer, PaymentOrder> payment) {
        List<RensaWallet> customers =
                customerIds.stream().map(wallet.client().wallets()::get).toList();
        try (ExecutorService tills = Executors.newFixedThreadPool(CUSTOMERS)) {
            IntStream.range(orders, orders + count)
                    .mapToObj(order -> CompletableFuture.runAsync(
                            () -> payment.apply(customers.get(order % CUSTOMERS), order)
                                    .memo("order " + (100_000 + order))
                                    .idempotencyKey(UUID.randomUUID().toString())
                                    .send(),
                            tills))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        orders += count;
        tables.awaitZero("all payments are final", "SELECT COUNT(*) FROM sent WHERE state <> 'final'");
    }

    /** Waits until the books have the block. */
    Map<String, Long> settledBytes(long height) {
        tables.awaitBooks(height);
        return tables.bytes();
    }

    private RensaWallet shop() {
        return wallet.client().wallets().get(shopId);
    }

    @Override
    public void close() {
        wallet.close();
    }
}
