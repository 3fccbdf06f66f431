package dev.rensa.wallet.app;

import dev.rensa.service.node.NodePool;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.books.Announcer;
import dev.rensa.wallet.books.Bookkeeper;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.ChangeForwarder;
import dev.rensa.wallet.payment.LateHolds;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.seed.LostWallets;
import dev.rensa.wallet.shop.store.ShopBacklog;
import dev.rensa.wallet.store.DueTimes;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import dev.rensa.wallet.transfer.tracking.AccountSearch;
import dev.rensa.wallet.transfer.tracking.BlockListener;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.webhook.Dispatcher;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Runs the periodic jobs of the core. Each job reports to a task of {@link Progress}, here or in its own class. */
@Singleton
class ScheduledJobs {

    private final NodePool<Node> pool;
    private final Nodes nodes;
    private final Tracker tracker;
    private final BlockListener listener;
    private final AccountSearch accountSearch;
    private final LostWallets lostWallets;
    private final Bookkeeper bookkeeper;
    private final Announcer announcer;

    private final KeyRing ring;
    private final RestoreReview review;
    private final Vault vault;
    private final VaultOpener opener;
    private final Dispatcher dispatcher;
    private final ChangeForwarder forwarder;
    private final LateHolds lateHolds;
    private final ShopBacklog backlog;
    private final DueTimes dueTimes;
    private final WalletStore wallets;
    private final Progress progress;
    private final Task discovery;
    private final Task nodeChecks;
    private final Task keys;
    private final Task forwardedChanges;

    ScheduledJobs(
            NodePool<Node> pool,
            Nodes nodes,
            Tracker tracker,
            BlockListener listener,
            AccountSearch accountSearch,
            LostWallets lostWallets,
            Bookkeeper bookkeeper,
            Announcer announcer,
            KeyRing ring,
            RestoreReview review,
            PolicyStore policies,
            Vault vault,
            VaultOpener opener,
            Dispatcher dispatcher,
            ChangeForwarder forwarder,
            LateHolds lateHolds,
            ShopBacklog backlog,
            DueTimes dueTimes,
            WalletStore wallets,
            Progress progress,
            WalletConfig config) {
        this.pool = pool;
        this.nodes = nodes;
        this.tracker = tracker;
        this.listener = listener;
        this.accountSearch = accountSearch;
        this.lostWallets = lostWallets;
        this.bookkeeper = bookkeeper;
        this.announcer = announcer;

        this.ring = ring;
        this.review = review;
        review.onConfirmation(() -> {
            ring.refresh();
            policies.forget();
        });
        this.vault = vault;
        this.opener = opener;
        this.dispatcher = dispatcher;
        this.forwarder = forwarder;
        this.lateHolds = lateHolds;
        this.backlog = backlog;
        this.dueTimes = dueTimes;
        this.wallets = wallets;
        this.progress = progress;
        this.discovery = progress.task("discovery").withInterval(config.discoveryInterval());
        this.nodeChecks = progress.task("node-checks").withInterval(config.healthInterval());
        this.keys = progress.task("api-keys").withInterval(config.access().refreshInterval());
        this.forwardedChanges = progress.task("forwarded-changes");
        tracker.progress().withInterval(config.trackInterval());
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
        discovery.run(() -> pool.refresh(nodes::lastContact));
    }

    @Scheduled(every = "${rensa.wallet.health-interval:2s}", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void checkNodes() {
        boolean hadNode = !nodes.usable().isEmpty();
        nodeChecks.run(nodes::refresh);
        if (!hadNode) {
            // Requests arrive from now on, and wait for this round.
            tracker.round();
        }
    }

    /** A wallet without a node cannot pay, so it does not wait for the two intervals. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void findAnyNode() {
        if (nodes.usable().isEmpty()) {
            findNodes();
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

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void searchWallets() {
        lostWallets.round();
    }

    /** Runs separately from tracking, which must not wait while the books read old blocks. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void keepBooks() {
        bookkeeper.round();
        announcer.round();
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void serveForwardedChanges() {
        forwardedChanges.run(forwarder::round);
    }

    @Scheduled(every = "5s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void releaseLateHolds() {
        lateHolds.round();
    }

    @Scheduled(every = "5s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void watchDueRows() {
        progress.task("due-rows").run(() -> {
            dueTimes.followClock();
            nodes.network()
                    .ifPresent(network ->
                            backlog.report(network.hash(), !nodes.usable().isEmpty()));
        });
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void indexNames() {
        progress.task("name-index").run(wallets::indexNames);
    }

    /** Delivers events to webhooks. After a loss of data, one of them may have been removed. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void deliverWebhooks() {
        if (review.isOpen()) {
            progress.task("webhooks").succeeded();
        } else {
            dispatcher.round();
        }
    }

    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void watchForLosses() {
        progress.task("restore-review").run(review::refresh);
    }

    /** Loads the keys that another replica created or revoked. */
    @Scheduled(
            every = "${rensa.wallet.access.refresh-interval:5s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void refreshKeys() {
        keys.run(ring::refresh);
    }

    @Scheduled(every = "5s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void replaceMasterSecret() {
        progress.task("master-secret").run(opener::replaceMasterSecret);
    }

    /** Checking the state locks a vault whose unlock period has expired. */
    @Scheduled(every = "1s", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void lockWhenExpired() {
        vault.isLocked();
    }
}
