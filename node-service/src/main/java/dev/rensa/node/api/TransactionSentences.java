package dev.rensa.node.api;

import dev.rensa.node.mempool.BlockQueue;
import dev.rensa.node.mempool.Fate;
import dev.rensa.node.mempool.PooledTransaction.Waiting;
import dev.rensa.protocol.api.ExplanationView.MinedAt;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Instant;

/** Human-readable explanations of a transaction's state. */
final class TransactionSentences {

    /** The newest block counts as old after this many block intervals. */
    private static final int OLD_AFTER_BLOCKS = 10;

    private TransactionSentences() {}

    static String mined(MinedAt place, boolean isFinal) {
        if (isFinal) {
            return "It is final, in block " + place.block() + " of height " + place.height() + ". Nothing can undo it.";
        }
        return "It is mined, in block " + place.block() + " of height " + place.height() + ", and has "
                + count(place.confirmations(), "confirmation") + ".";
    }

    static String pending(BlockQueue queue) {
        String before = queue.ahead() == 0
                ? "Nothing comes before it"
                : (queue.orMore() ? "At least " : "") + count(queue.ahead(), "transaction") + " of "
                        + queue.bytesAhead() + " bytes come before it";
        return "It can be mined. " + before + " by fee. At the current load it will be in "
                + (queue.blocks() == 1
                        ? "the next block."
                        : "block " + queue.blocks() + " from now" + (queue.orMore() ? " or later." : "."))
                + (queue.blocks() == 1 ? "" : " A replacement with a 10% higher fee may be mined sooner (GET /fees).");
    }

    /** A reason for the delay other than the fee order; empty if there is none. */
    static String oldHead(long ageMillis, Genesis genesis) {
        // Validators make a block at least with every heartbeat.
        long usualMillis = OLD_AFTER_BLOCKS * genesis.spacingMillis()
                + genesis.quorum().map(QuorumRules::heartbeatMillis).orElse(0L);
        if (ageMillis <= usualMillis) {
            return "";
        }
        return " The newest block is " + ageMillis / 1_000 + " s old: "
                + (genesis.quorum().isPresent()
                        ? "GET /validators says why."
                        : "check that a node is mining (`mining` in GET /status).");
    }

    static String waiting(long nonce, Waiting waiting) {
        if (waiting.neededMon().isEmpty()) {
            return "It waits for a transaction with nonce " + waiting.nonce()
                    + " of its sender, which this node has not seen: send that one, or sign this transfer "
                    + "again with nonce " + waiting.nonce() + ".";
        }
        long needed = waiting.neededMon().getAsLong();
        return (waiting.nonce() == nonce
                        ? "It needs "
                        : "The sender's transaction with nonce " + waiting.nonce() + " needs ")
                + needed + " mon, but " + waiting.availableMon() + " mon are available after the pending transactions: "
                + (needed - waiting.availableMon()) + " mon are missing.";
    }

    static String validUntil(long lastHeight, long blocksLeft, long expectedBlocks) {
        String left = " It may be mined until height " + lastHeight + ": "
                + (blocksLeft == 1 ? "the next block is the last one." : count(blocksLeft, "block") + " are left.");
        return expectedBlocks > blocksLeft ? left + " At the current load it will expire first." : left;
    }

    static String validUntil(AssetTransaction transaction) {
        return " It may be mined until " + transaction.deadline() + " in ledger time.";
    }

    /** What a queued transaction does not promise yet; empty for a coin payment. */
    static String unchecked(Transaction transaction) {
        return transaction instanceof AssetTransaction assets
                        && !assets.operations().isEmpty()
                ? " Its operations are checked when it is pending."
                : "";
    }

    static String gone(Fate fate) {
        return (fate.waited() ? "It left the mempool: " : "It was rejected: ")
                + fate.cause().detail() + " (" + fate.cause().reason().code() + ", "
                + Instant.ofEpochMilli(fate.timeMillis()) + ").";
    }

    static String unknown(String networkId) {
        return "This node has not seen it, or has forgotten it: dropped and rejected transactions are "
                + "remembered for a limited time, and not across restarts. Check the id and the network "
                + "(this one is " + networkId
                + "), ask another node, or send the transaction again: its nonce ensures that it is mined"
                + " only once.";
    }

    private static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }
}
