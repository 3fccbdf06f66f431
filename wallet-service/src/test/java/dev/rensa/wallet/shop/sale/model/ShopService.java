package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.service.progress.Progress;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.books.BookSubject;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.books.Books;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.ShopBench;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.payment.BenchOrders;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.shop.customer.Customers;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.Sales;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.shop.sale.TillRefunds;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.shop.store.ShopBacklog;
import dev.rensa.wallet.store.JdbcPolicyStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.tracking.Tracker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One run of the wallet service. It offers what the API offers, and works only when the model calls it. */
final class ShopService implements AutoCloseable {

    final MortalDatabase database;
    final ShopBench shop;
    final PaymentCalls payments;
    final WaitingWork waiting;

    private final FakeChain chain;
    private final SeededKeys keys;
    private final ManualBroadcast broadcast;
    private final Bookkeeper bookkeeper;
    private final Books books;
    private final ShopBacklog backlog;
    private final AssetOrders orders;
    private long bookedHalfHour;
    private boolean submits = true;

    ShopService(Path data, SeededKeys keys, List<TownNode> nodes, FakeChain chain, TestClock clock) {
        this.chain = chain;
        this.keys = keys;
        database = new MortalDatabase(data);
        keys.createVault(database.home().open());
        List<Node> clients = nodes.stream().map(TownNode::client).toList();
        NodesPolicy policy = new NodesPolicy(
                false, null, OwnNodes.of(clients.stream().map(Node::url).toArray(String[]::new)), false);
        WalletBench wallet =
                new WalletBench(database.home(), keys.directory(), chain, clients, store -> store, clock, policy);
        broadcast = new ManualBroadcast(wallet.engine());
        shop = new ShopBench(nodes.getFirst().fake(), wallet, clock);
        shop.earnings.workInTurn();
        shop.returning.workInTurn();
        payments = new PaymentCalls(wallet, chain.network(), clock);
        BookStore store = new BookStore(wallet.database());
        bookkeeper = new Bookkeeper(wallet.nodes(), store, Progress.monotonic());
        waiting = new WaitingWork(wallet);
        backlog = new ShopBacklog(wallet.database(), wallet.progress());
        Tracker.Settings settings =
                new Tracker.Settings(1, Duration.ZERO, WalletBench.LEASE, Duration.ZERO, Runnable::run);
        books = new Books(store, bookkeeper, wallet.nodes(), wallet.engine().tracker(), settings);
        orders = BenchOrders.of(wallet, new SpendingRules(new JdbcPolicyStore(wallet.database()), clock));
    }

    /** Reads new blocks, runs the jobs and sends their transactions. Returns whether transfers are open. */
    boolean work() {
        Set<String> unfinished = waiting.unfinished();
        shop.wallet.round();
        // The books are written less often than in a service, which saves a commit per block.
        long halfHour =
                Duration.ofMillis(chain.tip().header().timestampMillis()).toMinutes() / 30;
        if (halfHour != bookedHalfHour) {
            bookedHalfHour = halfHour;
            bookkeeper.round();
        }
        shop.runJobs();
        boolean isBusy = send();
        backlog.report(chain.network(), true);
        waiting.afterRound(unfinished);
        return isBusy;
    }

    /** Returns whether transfers are open. */
    boolean send() {
        boolean isBusy = awaitWriter();
        return (submits && !database.isDead() && broadcast.send()) ? awaitWriter() : isBusy;
    }

    /** What this run signs from now on reaches no node. */
    void stopSubmitting() {
        submits = false;
    }

    private boolean awaitWriter() {
        return shop.wallet
                .engine()
                .writer()
                .call(chain.network(), state -> state.open().count() > 0);
    }

    void keepBooks() {
        bookkeeper.round();
    }

    long bookedBefore(Shopper shopper, AssetDefinition asset, long untilMillis) {
        return books.balanceBefore(new BookSubject(shopper.account.wallet(), null, asset), untilMillis)
                .amount();
    }

    Sales.Charged charge(Purchase purchase, Seller key, AssetDefinition asset) {
        return shop.sales.charge(
                new Sales.Charge(key, purchase.order, purchase.shopper.card, asset, purchase.spent, purchase.earned));
    }

    Optional<Sale> find(Purchase purchase) {
        return shop.store.find(Sale.id(chain.network(), purchase.till.shop(), purchase.order));
    }

    Transfer order(Account from, List<AssetOperation> operations, String key) {
        if (operations.getFirst() instanceof Define define) {
            return new AssetClient(shop.wallet, from).request(key, define);
        }
        return orders.order(from, operations, "", key, "local").transfer();
    }

    TestWallets.Created createWallet(String label) {
        return keys.createWallet(shop.wallet, label);
    }

    Account enrol(String reference) {
        return shop.customers
                .enrol(new WalletName(reference, reference), Customers.Origin.ENROLLER, "desk")
                .wallet()
                .accounts()
                .getFirst();
    }

    void undo(Purchase purchase, TillRefunds.Part part, @Nullable String key) {
        Sale sale = shop.sales.find(purchase.till, purchase.order);
        if (!part.isWhole() || shop.cancellations.cancel(purchase.till, sale).isEmpty()) {
            shop.refunds.refund(purchase.till, sale.terms().id(), part, key);
        }
    }

    DayTotals totals(Seller till, AssetDefinition asset, Day day, int hour) {
        return shop.journal
                .read(new TillDay(chain.network(), till, asset, day, hour), null, 1)
                .totals();
    }

    /** Ends like a killed process, without another write. */
    @Override
    public void close() {
        database.dieAfter(0);
        shop.close();
        database.close();
    }
}
