package dev.rensa.explorer.api.view;

import java.util.List;

/** The mempool of the node with the best chain, and the mempool size of every node. */
public record MempoolInfo(
        String nodeKey,
        String name,
        int count,
        int pending,
        int queued,
        long bytes,
        long minimumFee,
        List<NodeMempool> nodes,
        List<TransactionInfo> transactions) {

    /** The size of one node's mempool. */
    public record NodeMempool(String nodeKey, String name, int transactions, long bytes) {}
}
