package dev.rensa.explorer.web;

import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.NodeInfo;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the network moves, for the headline.
 *
 * @param silent the nodes that do not answer
 * @param lastBlockMillis time of the newest block on any node; absent before block 1
 * @param waiting transactions in the fullest mempool
 * @param nobodyMines whether blocks need a miner and none runs
 */
public record NetworkActivity(
        List<NodeInfo> silent, @Nullable Long lastBlockMillis, int waiting, boolean nobodyMines) {

    static NetworkActivity of(List<NodeInfo> nodes) {
        List<NodeInfo.ReportInfo> reports = nodes.stream()
                .filter(node -> node.reachable() && Boolean.TRUE.equals(node.sameNetwork()))
                .flatMap(node -> Stream.ofNullable(node.report()))
                .toList();
        return new NetworkActivity(
                nodes.stream().filter(node -> !node.reachable()).toList(),
                reports.stream()
                        .filter(report -> report.height() > 0)
                        .map(NodeInfo.ReportInfo::tipTimestampMillis)
                        .max(Long::compare)
                        .orElse(null),
                reports.stream()
                        .mapToInt(NodeInfo.ReportInfo::mempoolTransactions)
                        .max()
                        .orElse(0),
                !reports.isEmpty()
                        && reports.stream()
                                .allMatch(report -> report.role() == null
                                        && !report.mining().running()));
    }

    public boolean troubled() {
        return nobodyMines || !silent.isEmpty();
    }

    /** The nodes that answer, and those that do not. */
    public int total(AgreementInfo agreement) {
        return Branches.nodeCount(agreement) + silent.size();
    }
}
