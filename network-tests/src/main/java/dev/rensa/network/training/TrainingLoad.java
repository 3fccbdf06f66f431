package dev.rensa.network.training;

import dev.rensa.network.client.ExplorerClient;
import dev.rensa.network.client.NodeClient;
import dev.rensa.network.client.WalletClient;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Uses the busy paths of a development network, so that AOT caches contain their classes and method profiles (JEP 515).
 * Both nodes receive transfers and mine, so that each also relays and validates the other's.
 */
public final class TrainingLoad {

    /** The JVM compiles a method fully after about 15,000 calls, and records a profile only for such methods. */
    private static final int ROUNDS = 8;

    private static final int SENDERS = 16;
    private static final int SINGLES_PER_SENDER = 150;
    private static final int PAYMENTS_PER_SENDER = 60;
    private static final int BATCH = 50;
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final Genesis GENESIS = DevelopmentGenesis.get();

    private final List<NodeClient> nodes;
    private final WalletClient wallet;
    private final ExplorerClient explorer;
    private final List<FundedAccount> senders =
            IntStream.range(0, SENDERS).mapToObj(FundedAccount::new).toList();
    private final FundedAccount recipient = new FundedAccount(SENDERS);

    /** The nodes must be connected, and mine only on request. */
    public TrainingLoad(List<NodeClient> nodes, WalletClient wallet, ExplorerClient explorer) {
        this.nodes = List.copyOf(nodes);
        this.wallet = wallet;
        this.explorer = explorer;
    }

    /** Takes the URLs of the node that records, its peer, the wallet and the explorer. */
    public static void main(String[] arguments) {
        List<URI> urls = Stream.of(arguments).map(URI::create).toList();
        new TrainingLoad(
                        List.of(new NodeClient("node", urls.get(0)), new NodeClient("peer", urls.get(1))),
                        new WalletClient(urls.get(2)),
                        new ExplorerClient(urls.get(3)))
                .run();
    }

    /** Sends the load, and fails unless every transfer arrives. */
    public void run() {
        WalletClient.WalletAccount payer = wallet.create("training");
        long coin = Amount.ofCoins(1).mon();
        senders.forEach(sender -> wallet.drip(address(sender), coin));
        wallet.drip(payer.address(), coin);
        // The faucet pays in the order of its requests, so the senders have their coins by then.
        mineUntil(0, payer.address(), coin);
        for (int round = 1; round <= ROUNDS; round++) {
            try (ExecutorService threads = Executors.newFixedThreadPool(SENDERS)) {
                senders.stream()
                        .map(sender -> CompletableFuture.runAsync(() -> send(sender, payer), threads))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            long paid = (long) round * SENDERS * (SINGLES_PER_SENDER + PAYMENTS_PER_SENDER + 2 * BATCH);
            mineUntil(round % 2, address(recipient), paid);
            List.of("/", "/blocks", "/mempool", "/tree", "/address/" + payer.address())
                    .forEach(explorer::page);
            List.of("/api/blocks", "/api/nodes", "/api/tree").forEach(explorer::get);
        }
    }

    private void send(FundedAccount sender, WalletClient.WalletAccount payer) {
        for (int i = 0; i < SINGLES_PER_SENDER; i++) {
            nodes.getFirst().submit(TransactionRequest.of(transfer(sender), GENESIS.addressPrefix()));
        }
        nodes.forEach(node ->
                node.submit(Stream.generate(() -> transfer(sender)).limit(BATCH).toList()));
        for (int i = 0; i < PAYMENTS_PER_SENDER; i++) {
            wallet.transfer(payer, address(recipient), 1, 1, UUID.randomUUID().toString());
        }
    }

    private Transaction transfer(FundedAccount sender) {
        return sender.transfer(GENESIS.networkHash(), recipient.publicKey(), Amount.ofMon(1), Amount.ofMon(1));
    }

    private void mineUntil(int miner, String address, long balance) {
        Await.until(
                "every node shows a balance of " + balance,
                BOUND,
                Duration.ofMillis(200),
                () -> nodes.stream().map(NodeClient::status).toList().toString(),
                () -> {
                    nodes.get(miner).mine(1);
                    return nodes.stream().allMatch(node -> node.account(address).balance() == balance);
                });
    }

    private static String address(FundedAccount account) {
        return new Address(GENESIS.addressPrefix(), account.publicKey()).toString();
    }
}
