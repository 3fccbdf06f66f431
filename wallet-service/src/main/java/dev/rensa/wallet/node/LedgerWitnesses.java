package dev.rensa.wallet.node;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.LedgerCheck.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares a node that has deleted all heights that the wallet knows with the nodes whose ledger is known. No witness
 * can exclude a node that has a block of the wallet. For one refresh. Thread-safe.
 */
final class LedgerWitnesses {

    private final Map<Node, Verdict> verdicts = new ConcurrentHashMap<>();

    void add(Node node, Verdict verdict) {
        verdicts.put(node, verdict);
    }

    /** Call it after all verdicts were added. */
    NodeHealth review(NodeRanking.Probe probe) {
        NodeHealth seen = probe.health();
        if (verdicts.get(probe.node()) != Verdict.PRESUMED) {
            return seen;
        }
        long base = seen.answer().snapshot().baseHeight();
        try {
            for (Map.Entry<Node, Verdict> each : verdicts.entrySet()) {
                Node witness = each.getKey();
                if ((each.getValue() == Verdict.ACCEPTED && differ(probe.node(), witness, base))
                        || (each.getValue() == Verdict.OTHER && !differ(probe.node(), witness, base))) {
                    return seen.left(NodeState.OTHER_LEDGER, witness.url() + " shows that it may have another ledger");
                }
            }
            return seen;
        } catch (NodeUnavailableException e) {
            return seen.left(NodeState.UNREACHABLE, "its blocks cannot be compared with those of the other nodes");
        }
    }

    /** False also if the witness has no header of that height. */
    private static boolean differ(Node node, Node witness, long height) {
        Optional<BlockHash> own = node.hashAt(height);
        try {
            Optional<BlockHash> other = witness.hashAt(height);
            return other.isPresent() && !other.equals(own);
        } catch (BelowBaseException e) {
            return false;
        }
    }
}
