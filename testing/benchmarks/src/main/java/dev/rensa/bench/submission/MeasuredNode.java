package dev.rensa.bench.submission;

import dev.rensa.bench.load.PostRequests;
import dev.rensa.bench.load.SignedLoad;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.genesis.Genesis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One packaged node with funded senders. It mines alone, or is the first of four validators. */
final class MeasuredNode implements MeasuredProgram {

    /** The miner's default limit per second. A block on request takes only some milliseconds. */
    private static final long HASHES_PER_BLOCK = 20_000;

    private static final int BLOCK_BYTES = 16 << 20;
    private static final int OK = 200;

    private final List<FundedAccount> senders =
            IntStream.range(0, SENDERS).mapToObj(FundedAccount::new).toList();
    private final Genesis genesis;
    private final LocalNetwork network;
    private long countedHeight;
    private long confirmed;

    /** Does not start the node yet. */
    MeasuredNode(Path directory) {
        this.genesis = TestGenesis.of("bench", HASHES_PER_BLOCK, BLOCK_BYTES, senders);
        this.network = new LocalNetwork(directory, 1, genesis, Map.of());
    }

    /** Validators with the default genesis. Does not start them yet. */
    MeasuredNode(Path directory, int validators) {
        DefaultNetwork prepared = new DefaultNetwork(directory, validators, senders, Map.of());
        this.genesis = prepared.genesis();
        this.network = prepared.network();
    }

    long spacingMillis() {
        return genesis.spacingMillis();
    }

    private LocalNode node() {
        return network.nodes().getFirst();
    }

    @Override
    public String name() {
        return genesis.quorum().isEmpty() ? "node" : network.nodes().size() + " validators";
    }

    @Override
    public String version() {
        return node().client().status().version();
    }

    @Override
    public PostRequests prepare(int transfers) {
        SignedLoad load = SignedLoad.sign(genesis, senders, 1, transfers);
        List<PostRequests.Post> posts = IntStream.range(0, transfers)
                .mapToObj(number -> new PostRequests.Post(Map.of(), load.json(number, genesis.addressPrefix())))
                .toList();
        // The start comes after the signing, so that the first round meets a node that has just become ready.
        if (!node().isRunning()) {
            network.start(network.nodes().size());
        }
        return new PostRequests(node().url().resolve("/transactions"), posts, OK, "");
    }

    @Override
    public void mine() {
        if (genesis.quorum().isEmpty()) {
            // The running miner can replace one block with an older template of the same height, but not two.
            node().client().mine(2);
        }
    }

    @Override
    public long waiting() {
        return node().client().status().mempoolTransactions();
    }

    @Override
    public long confirmed() {
        long height = node().client().status().height();
        while (countedHeight < height) {
            countedHeight++;
            confirmed += node().client()
                    .block(Long.toString(countedHeight))
                    .orElseThrow()
                    .transactionCount();
        }
        return confirmed;
    }

    @Override
    public Duration cpuTime() {
        return network.nodes().stream().map(LocalNode::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        network.close();
    }
}
