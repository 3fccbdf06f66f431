package dev.rensa.bench.sales;

import dev.rensa.bench.database.ServiceTables;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.MetricsPage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads how many {@link Step}s the services of one version have made since their start. */
final class StepCounter {

    private final LocalWallet wallet;
    private final List<LocalNode> nodes;
    private final ServiceTables tables;

    /** By thread. Linux forgets the count of a thread that has ended, so its last known count stays here. */
    private final Map<Long, Long> walletWakeUps = new HashMap<>();

    private final Map<Long, Long> nodeWakeUps = new HashMap<>();

    StepCounter(LocalWallet wallet, List<LocalNode> nodes, ServiceTables tables) {
        this.wallet = wallet;
        this.nodes = nodes;
        this.tables = tables;
    }

    /** A count is NaN if this version lacks its meter. */
    Map<Step, Double> read() {
        Processes ofWallet = new Processes(List.of(wallet.processId()));
        Processes ofNodes =
                new Processes(nodes.stream().map(LocalNode::processId).toList());
        List<MetricsPage> pages = nodes.stream().map(LocalNode::metrics).toList();
        Function<Step, Double> count = step -> switch (step) {
            case VALIDATOR_WAKE_UPS -> wakeUps(ofNodes, nodeWakeUps);
            case WALLET_WAKE_UPS -> wakeUps(ofWallet, walletWakeUps);
            case PEER_MESSAGES -> sum(pages, "rensa_peers_messages_total");
            case PEER_BYTES -> sum(pages, "rensa_peers_traffic_bytes_total{direction=\"sent\"");
            case NODE_CALLS -> sum(pages, "http_server_requests_seconds_count");
            case VALIDATOR_WRITE_CALLS -> ofNodes.writeCalls();
            case WALLET_WRITE_CALLS -> ofWallet.writeCalls();
            case LEDGER_WRITES -> sum(pages, "rensa_store_writes_total");
            case LEDGER_SYNCS -> sum(pages, "rensa_store_syncs_total");
            case WALLET_COMMITS -> (double) tables.commits();
            case VALIDATOR_ALLOCATION -> allocatedKilobytes(pages);
            case WALLET_ALLOCATION -> allocatedKilobytes(List.of(wallet.metrics()));
        };
        return Stream.of(Step.values()).collect(Collectors.toMap(step -> step, count));
    }

    private static double wakeUps(Processes processes, Map<Long, Long> known) {
        known.putAll(processes.wakeUpsByThread());
        return known.values().stream().mapToLong(Long::longValue).sum();
    }

    /** The JVM's counter grows only at a collection. Objects that were made since then are in the Eden space. */
    private static double allocatedKilobytes(List<MetricsPage> pages) {
        double sinceCollection = pages.stream()
                .mapToDouble(page -> page.sum("jvm_memory_used_bytes{area=\"heap\",id=\"Eden")
                        + page.sum("jvm_memory_used_bytes{area=\"heap\",id=\"G1 Eden"))
                .sum();
        return (sum(pages, "jvm_gc_memory_allocated_bytes_total") + sinceCollection) / 1e3;
    }

    private static double sum(List<MetricsPage> pages, String seriesPrefix) {
        return pages.stream().anyMatch(page -> page.has(seriesPrefix))
                ? pages.stream().mapToDouble(page -> page.sum(seriesPrefix)).sum()
                : Double.NaN;
    }
}
