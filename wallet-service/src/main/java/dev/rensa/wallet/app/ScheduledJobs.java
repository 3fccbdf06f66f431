package dev.rensa.wallet.app;

import dev.rensa.service.node.NodePool;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.recovery.Recoveries;
import dev.rensa.wallet.shop.sale.SaleProgress;
import dev.rensa.wallet.shop.sale.TillRefunds;
import dev.rensa.wallet.shop.sale.restore.ReturningSales;
import dev.rensa.wallet.shop.sale.totals.TillJournal;
import dev.rensa.wallet.store.packed.HistoryPacker;
import dev.rensa.wallet.transfer.tracking.AccountSearch;
import dev.rensa.wallet.transfer.tracking.BlockListener;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.webhook.Dispatcher;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Runs the periodic jobs. */
@Singleton
class ScheduledJobs {

    private final NodePool<Node> pool;
    private final Nodes nodes;
    private final Tracker tracker;
    private final BlockListener listener;
    private final AccountSearch accountSearch;
    private final Bookkeeper bookkeeper;
    private final HistoryPacker packer;
    private final KeyRing ring;
    private final Vault vault;
    private final VaultOpener opener;
    private final Dispatcher dispatcher;
    private final SaleProgress saleProgress;
    private final TillRefunds refunds;
    private final Recoveries recoveries;
    private final ReturningSales returningSales;
    private final TillJournal journal;

    ScheduledJobs(
            NodePool<Node> pool,
            Nodes nodes,
            Tracker tracker,
            BlockListener listener,
            AccountSearch accountSearch,
            Bookkeeper bookkeeper,
            HistoryPacker packer,
            KeyRing ring,
            Vault vault,
            VaultOpener opener,
            Dispatcher dispatcher,
            TillJournal journal,
            SaleProgress saleProgress,
            TillRefunds refunds,
            ReturningSales returningSales,
            Recoveries recoveries) {
        this.pool = pool;
        this.nodes = nodes;
        this.tracker = tracker;
        this.listener = listener;
        this.accountSearch = accountSearch;
        this.bookkeeper = bookkeeper;
        this.packer = packer;
        this.ring = ring;
        this.vault = vault;
        this.opener = opener;
        this.dispatcher = dispatcher;
        this.saleProgress = saleProgress;
        this.refunds = refunds;
        this.recoveries = recoveries;
        this.returningSales = returningSales;
        this.journal = journal;
    }

    /**
     * Opens the database and the vault before the first request, so that a wrong secret fails startup instead of a
     * payment.
     */
    void start(@Observes StartupEvent event) {
        nodes.health();
    }

    /** The listener stops before the writer, on which it depends. */
    void stop(@Observes ShutdownEvent event) {
        listener.close();
    }

    /** Runs separately from node health checks, which must not wait for DNS. */
    @Scheduled(
            every = "${rensa.wallet.discovery-interval:5s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void findNodes() {
        pool.refresh(nodes::lastContact);
    }

    @Scheduled(every = "${rensa.wallet.health-interval:2s}", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void checkNodes() {
        boolean hadNode = !nodes.usable().isEmpty();
        nodes.refresh();
        if (!hadNode) {
            // Requests arrive from now on, and wait for this round.
            tracker.round();
        }
    }

    /** A wallet without a node cannot pay, so it does not wait for the two intervals. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void findAnyNode() {
        if (nodes.usable().isEmpty()) {
            pool.refresh(nodes::lastContact);
            checkNodes();
        }
    }

    @Scheduled(every = "${rensa.wallet.track-interval:1s}", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void track() {
        tracker.round();
    }

    /** Runs separately from tracking, which must not wait for a thousand requests to a node. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void searchAccounts() {
        accountSearch.round();
    }

    /** Runs separately from tracking, which must not wait while the books read old blocks. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void keepBooks() {
        bookkeeper.round();
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void packHistory() {
        packer.round();
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void continueSales() {
        saleProgress.round();
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void continueRefunds() {
        refunds.round();
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void continueRecoveries() {
        recoveries.round();
    }

    @Scheduled(every = "2s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void countSales() {
        journal.round();
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void bringBackSales() {
        returningSales.round();
    }

    /** Delivers events to webhooks. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void deliverWebhooks() {
        dispatcher.round();
    }

    /** Loads the keys that another replica created or revoked. */
    @Scheduled(
            every = "${rensa.wallet.access.refresh-interval:5s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void refreshKeys() {
        ring.refresh();
    }

    @Scheduled(every = "5s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void replaceMasterSecret() {
        opener.replaceMasterSecret();
    }

    /** Checking the state locks a vault whose unlock period has expired. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void lockWhenExpired() {
        vault.isLocked();
    }
}
