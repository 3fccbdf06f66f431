package dev.rensa.wallet.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;

/** Checks that a stored item belongs to the network of the nodes. */
public final class CurrentNetwork {

    private CurrentNetwork() {}

    public static void require(Nodes nodes, String item, BlockHash network) {
        BlockHash current = nodes.requireNetwork().hash();
        if (!network.equals(current)) {
            throw new ProblemException(
                    WalletProblem.OTHER_NETWORK,
                    item + " belongs to network " + network + ", but the nodes are on " + current);
        }
    }
}
