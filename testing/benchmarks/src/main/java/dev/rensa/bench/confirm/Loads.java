package dev.rensa.bench.confirm;

import dev.rensa.bench.load.SignedLoad;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.genesis.Genesis;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The transfers of all connections to the nodes of a network. */
final class Loads {

    static final int SENDERS_PER_CONNECTION = 64;
    static final int CONNECTIONS_PER_NODE = 2;

    private Loads() {}

    /** The accounts that pay. */
    static List<FundedAccount> accounts(int nodeCount) {
        return IntStream.range(0, nodeCount * CONNECTIONS_PER_NODE * SENDERS_PER_CONNECTION)
                .mapToObj(FundedAccount::new)
                .toList();
    }

    /** Signs the same number of batches for each connection; the answer has a list for each node. */
    static List<List<SignedLoad>> sign(
            Genesis genesis, List<FundedAccount> accounts, int nodeCount, int batches, int batchSize) {
        List<List<SignedLoad>> loads = new ArrayList<>();
        for (int node = 0; node < nodeCount; node++) {
            List<SignedLoad> ofNode = new ArrayList<>();
            for (int c = 0; c < CONNECTIONS_PER_NODE; c++) {
                int first = (node * CONNECTIONS_PER_NODE + c) * SENDERS_PER_CONNECTION;
                ofNode.add(SignedLoad.sign(
                        genesis, accounts.subList(first, first + SENDERS_PER_CONNECTION), batches, batchSize));
            }
            loads.add(ofNode);
        }
        return loads;
    }
}
