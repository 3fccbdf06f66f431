package dev.rensa.node.app;

import static io.quarkus.scheduler.Scheduled.ConcurrentExecution.SKIP;

import dev.rensa.node.app.settings.NodeConfig;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ApplicationNotRunning;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;

/** The periodic jobs of the service. Each runs only while the node does, and never twice at once. */
@Singleton
class NodeJobs {

    private final RunningNode node;
    private final EnvironmentCheck environment;
    private final SyncLog syncLog;

    NodeJobs(RunningNode node, NodeConfig config) {
        this.node = node;
        this.environment = new EnvironmentCheck(node, config.dataDir());
        this.syncLog = new SyncLog(node.logic.core::progress);
    }

    @Scheduled(
            identity = "peer-search",
            every = "${rensa.discovery.interval}",
            delayed = "${rensa.discovery.interval}",
            concurrentExecution = SKIP,
            skipExecutionIf = ApplicationNotRunning.class)
    CompletionStage<Void> searchPeers() {
        return node.peers.search.searchNow();
    }

    /** With this interval, a full and changing mempool of the default size causes about 6 MB of writes per second. */
    @Scheduled(
            identity = "mempool-save",
            every = "10s",
            delayed = "10s",
            concurrentExecution = SKIP,
            skipExecutionIf = ApplicationNotRunning.class)
    void saveMempool() {
        node.savedMempool.saveSoon();
    }

    @Scheduled(
            identity = "environment-check",
            every = "5s",
            delayed = "5s",
            concurrentExecution = SKIP,
            skipExecutionIf = ApplicationNotRunning.class)
    void checkEnvironment() {
        environment.run();
    }

    @Scheduled(
            identity = "sync-log",
            every = "10s",
            delayed = "10s",
            concurrentExecution = SKIP,
            skipExecutionIf = ApplicationNotRunning.class)
    void logSync() {
        syncLog.run();
    }
}
