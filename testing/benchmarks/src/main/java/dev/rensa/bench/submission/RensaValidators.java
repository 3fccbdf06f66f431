package dev.rensa.bench.submission;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.finality.FinalChain;
import dev.rensa.bench.load.PostRequests;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Four packaged validators with funded senders. */
final class RensaValidators implements MeasuredProgram {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int OK = 200;
    private static final Amount MON = Amount.ofMon(1);

    private final List<FundedAccount> senders =
            IntStream.range(0, SENDERS).mapToObj(FundedAccount::new).toList();
    private final Genesis genesis;
    private final LocalNetwork network;
    private long countedHeight;
    private long confirmed;

    /** Does not start them yet. */
    RensaValidators(Path directory) {
        DefaultNetwork prepared = new DefaultNetwork(directory, FinalChain.VALIDATORS, senders);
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
        return "Rensa";
    }

    @Override
    public PostRequests prepare(int transfers) {
        List<String> posts = IntStream.range(0, transfers)
                .mapToObj(number -> transfer(number % SENDERS))
                .toList();
        // The start comes after the signing, so that the first round meets a node that has just become ready.
        if (!node().isRunning()) {
            network.start(network.nodes().size());
        }
        return new PostRequests(node().url().resolve("/transactions"), posts, OK, "");
    }

    /** Each sender pays the next one. */
    private String transfer(int sender) {
        PublicKey recipient = senders.get((sender + 1) % SENDERS).publicKey();
        Transaction transfer = senders.get(sender).transfer(genesis.networkHash(), recipient, MON, MON);
        return JSON.valueToTree(TransactionRequest.of(transfer, genesis.addressPrefix()))
                .toString();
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
