package dev.rensa.wallet.node;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * Selects the nodes on the chain with the most cumulative work. Height is irrelevant, because a longer branch of easy
 * blocks can have less work.
 */
final class NodeRanking {

    /**
     * Maximum lag, measured by work, and maximum fork depth of a node, in blocks. Forks of one or two blocks are common
     * and resolve automatically. A final transfer is deeper by default.
     */
    static final long MAX_LAG_BLOCKS = 5;

    private final NodesPolicy policy;

    NodeRanking(NodesPolicy policy) {
        this.policy = policy;
    }

    /** Returns why a network is always rejected, or null. */
    @Nullable
    String refusal(StatusView status) {
        BlockHash network = BlockHash.fromHex(status.networkHash());
        if (policy.production() && (status.development() || DevelopmentGenesis.is(network))) {
            return "its network has a public faucet key, which rensa.production does not allow";
        }
        if (policy.mayLoseCommits() && !status.development() && !DevelopmentGenesis.is(network)) {
            return "its network has no public faucet, and a crash of this wallet's database can lose payments and keys."
                    + " Set fsync and synchronous_commit to on, and restart the wallet:"
                    + " docs/operate/postgresql.md#what-the-database-needs";
        }
        if (policy.hasValidBlocks() && StatusView.QUORUM.equals(status.consensus())) {
            return "it is on a quorum network, which rensa.wallet.valid-blocks does not suit. Use rensa.wallet.valid-for"
                    + " instead: docs/operate/upgrades.md#upgrade-to-09";
        }
        BlockHash pinned = policy.pinnedNetwork();
        if (pinned != null && !pinned.equals(network)) {
            return "it is on network " + network + ", but rensa.wallet.network-hash requires " + pinned;
        }
        return null;
    }

    /** A node that answered. */
    record Probe(Node node, NodeHealth health) {}

    /**
     * Determines the state of a node that responded.
     *
     * @param chosen the network served
     * @param best the node of that network with the most work
     * @param keepsUpFrom a node at this height does not lag, because fast blocks arrive between the answers of nodes
     */
    NodeHealth judge(Probe seen, @Nullable Network chosen, @Nullable Probe best, long keepsUpFrom) {
        BlockHash network = BlockHash.fromHex(seen.health().answer().networkHash());
        String refusal = refusal(seen.health().answer());
        if (refusal != null) {
            return seen.health().left(NodeState.OTHER_NETWORK, refusal);
        }
        if (chosen == null || best == null || !network.equals(chosen.hash())) {
            return seen.health().left(NodeState.OTHER_NETWORK, "it is on another network, " + network);
        }
        try {
            return place(seen, best, keepsUpFrom);
        } catch (NodeUnavailableException e) {
            return seen.health().left(NodeState.UNREACHABLE, "it does not report its blocks");
        }
    }

    private static NodeHealth place(Probe seen, Probe best, long keepsUpFrom) {
        StatusView status = seen.health().answer();
        StatusView bestStatus = best.health().answer();
        if (status.tip().equals(bestStatus.tip())) {
            return seen.health();
        }
        long missing = missingBlocks(seen.health(), best.health());
        boolean behind = status.height() <= bestStatus.height() && agree(best, status.height(), status.tip());
        if (behind) {
            return missing <= MAX_LAG_BLOCKS || seen.health().keepsUp(keepsUpFrom)
                    ? seen.health()
                    : seen.health()
                            .left(
                                    NodeState.LAGGING,
                                    "it lags: its chain lacks the work of " + missing + " blocks that "
                                            + best.health().url() + " has");
        }
        long shared = Math.min(status.height(), bestStatus.height()) - MAX_LAG_BLOCKS;
        boolean parted = missing > MAX_LAG_BLOCKS || (shared > 0 && !shares(seen, best, shared));
        return parted
                ? seen.health()
                        .left(
                                NodeState.OTHER_BRANCH,
                                "it is on another branch, which has less work than that of "
                                        + best.health().url())
                : seen.health();
    }

    private static boolean shares(Probe seen, Probe best, long height) {
        try {
            return seen.node()
                    .hashAt(height)
                    .map(hash -> agree(best, height, hash.toHex()))
                    .orElse(true);
        } catch (BelowBaseException e) {
            return true;
        }
    }

    /** If the best node does not respond here, neither it nor the other nodes are penalised. */
    private static boolean agree(Probe best, long height, String hash) {
        try {
            return best.node()
                    .hashAt(height)
                    .map(there -> there.toHex().equals(hash))
                    .orElse(true);
        } catch (NodeUnavailableException e) {
            return true;
        }
    }

    /** How many of the best chain's average blocks a node's chain lacks. */
    private static long missingBlocks(NodeHealth seen, NodeHealth best) {
        BigInteger missing = best.work().subtract(seen.work());
        return missing.signum() <= 0 || best.work().signum() == 0
                ? 0
                : missing.multiply(BigInteger.valueOf(best.answer().height() + 1))
                        .divide(best.work())
                        .longValue();
    }
}
