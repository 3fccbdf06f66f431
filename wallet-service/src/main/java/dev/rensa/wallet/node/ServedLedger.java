package dev.rensa.wallet.node;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Chooses the wallet's network, and excludes nodes with another genesis or another ledger. Thread-safe. */
final class ServedLedger {

    private static final Logger LOG = Logger.getLogger(ServedLedger.class);

    private final NodeRanking ranking;
    private final boolean isPinned;
    private final Predicate<Node> wasUsable;
    private volatile @Nullable Network network;
    private volatile LedgerCheck ledgerCheck = (_, _, _) -> LedgerCheck.Verdict.ACCEPTED;

    ServedLedger(NodeRanking ranking, NodesPolicy policy, Predicate<Node> wasUsable) {
        this.ranking = ranking;
        this.isPinned = policy.pinnedNetwork() != null;
        this.wasUsable = wasUsable;
    }

    void require(LedgerCheck check) {
        ledgerCheck = check;
    }

    Optional<Network> network() {
        return Optional.ofNullable(network);
    }

    boolean admits(BlockHash genesis) {
        return isPinned || ledgerCheck.admits(genesis);
    }

    NodeHealth checkGenesis(NodeHealth seen) {
        if (!seen.usable() || ranking.refusal(seen.answer()) != null) {
            return seen;
        }
        BlockHash genesis = BlockHash.fromHex(seen.answer().networkHash());
        String reason = "it is on network " + genesis + ", but this wallet's payments are on another one";
        try {
            return admits(genesis) ? seen : seen.left(NodeState.OTHER_NETWORK, reason);
        } catch (DatabaseException e) {
            return network().map(Network::hash).equals(Optional.of(genesis))
                    ? seen
                    : seen.left(NodeState.UNREACHABLE, "its network cannot be checked without the database");
        }
    }

    List<NodeRanking.Probe> checkLedgers(Network chosen, List<NodeRanking.Probe> seen) {
        LedgerWitnesses witnesses = new LedgerWitnesses();
        List<NodeRanking.Probe> alone = ParallelCalls.map(
                seen, probe -> new NodeRanking.Probe(probe.node(), checkLedger(chosen, probe, witnesses)));
        return ParallelCalls.map(alone, probe -> new NodeRanking.Probe(probe.node(), witnesses.review(probe)));
    }

    private NodeHealth checkLedger(Network chosen, NodeRanking.Probe probe, LedgerWitnesses witnesses) {
        NodeHealth seen = probe.health();
        if (!seen.usable() || !seen.isOf(chosen.hash())) {
            return seen;
        }
        try {
            long height = seen.answer().height();
            LedgerCheck.Verdict verdict = ledgerCheck.judge(chosen, probe.node(), height);
            witnesses.add(probe.node(), verdict);
            return switch (verdict) {
                case ACCEPTED, PRESUMED -> seen;
                case UNPROVEN -> seen.left(NodeState.LAGGING, "it has no block of this wallet's ledger");
                case OTHER -> seen.left(NodeState.OTHER_LEDGER, "it has another ledger than this wallet's payments");
            };
        } catch (NodeUnavailableException e) {
            return seen.left(NodeState.UNREACHABLE, "it does not report its blocks");
        } catch (DatabaseException e) {
            return wasUsable.test(probe.node())
                    ? seen
                    : seen.left(NodeState.UNREACHABLE, "its blocks cannot be compared without the database");
        }
    }

    /**
     * Keeps the network while any of its nodes responds. Switches only when all responding nodes have left it.
     * The first node decides, because anybody can make a genesis with more work.
     */
    void chooseNetwork(List<NodeRanking.Probe> answered) {
        Network current = network;
        List<NodeRanking.Probe> candidates = answered.stream()
                .filter(probe -> ranking.refusal(probe.health().answer()) == null)
                .toList();
        if (current != null
                && candidates.stream().anyMatch(probe -> probe.health().isOf(current.hash()))) {
            return;
        }
        for (NodeRanking.Probe candidate : candidates) {
            Optional<Network> found = describeNetwork(candidate);
            if (found.isPresent()) {
                network = found.get();
                LOG.infof(
                        "the network is %s, %s", found.get().name(), found.get().hash());
                return;
            }
        }
    }

    private static Optional<Network> describeNetwork(NodeRanking.Probe candidate) {
        StatusView status = candidate.health().answer();
        BlockHash hash = BlockHash.fromHex(status.networkHash());
        try {
            Genesis genesis = candidate.node().genesis();
            if (!genesis.networkHash().equals(hash)) {
                return Optional.empty();
            }
            return Optional.of(new Network(
                    hash,
                    status.network(),
                    status.addressPrefix(),
                    status.coinSymbol(),
                    DevelopmentGenesis.isOpenToAll(genesis),
                    genesis.minimumFee(),
                    genesis.subsidy(),
                    genesis.halvingInterval(),
                    genesis.spacingMillis(),
                    genesis.quorum().isPresent(),
                    Math.min(genesis.maxBlockBytes(), Transaction.LARGEST_BYTES),
                    genesis.checkpointInterval()));
        } catch (NodeUnavailableException e) {
            return Optional.empty();
        }
    }
}
