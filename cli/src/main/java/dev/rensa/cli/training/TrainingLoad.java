package dev.rensa.cli.training;

import dev.rensa.cli.rest.ExplorerClient;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.NewWallet;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Uses the busy paths of a {@link TrainingGenesis training network}, so that AOT caches contain their classes and method
 * profiles (JEP 515). Both nodes receive transfers, so that each also relays and validates the other's.
 */
public final class TrainingLoad {

    /** How much is sent. */
    public enum Extent {
        /** Enough to load the classes, and to profile a start and the busiest methods. */
        BRIEF(1, 2),
        /** The JVM compiles a method fully after about 15,000 calls, and records a profile only for such methods. */
        FULL(8, 16);

        private final int rounds;
        private final int senders;

        Extent(int rounds, int senders) {
            this.rounds = rounds;
            this.senders = senders;
        }
    }

    private static final int SINGLES_PER_SENDER = 150;
    private static final int PAYMENTS_PER_SENDER = 30;
    private static final int BATCH = 50;
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final List<NodeClient> nodes;
    private final Rensa wallet;
    private final ExplorerClient explorer;
    private final Genesis genesis;
    private final Sender recipient = new Sender(-1);

    /** All services must be ready. */
    public TrainingLoad(List<NodeClient> nodes, Rensa wallet, ExplorerClient explorer) {
        this.nodes = List.copyOf(nodes);
        this.wallet = wallet;
        this.explorer = explorer;
        this.genesis = GenesisDocument.parse(nodes.getFirst().genesis().toJson());
    }

    /** Takes the URLs of the node that records, its peer, the wallet and the explorer. */
    public static void main(String[] arguments) {
        List<URI> urls = Stream.of(arguments).map(URI::create).toList();
        new TrainingLoad(
                        List.of(new NodeClient("node", urls.get(0)), new NodeClient("peer", urls.get(1))),
                        Rensa.at(arguments[2]),
                        new ExplorerClient(urls.get(3)))
                .run(Extent.FULL);
    }

    /** Sends the load, and fails unless every transfer arrives. */
    public void run(Extent extent) {
        int senderCount = extent.senders;
        List<Sender> senders =
                IntStream.range(0, senderCount).mapToObj(Sender::new).toList();
        RensaWallet payer = wallet.wallets().create(NewWallet.labelled("training"));
        // The definition of an asset costs one coin.
        long funds = Amount.ofCoins(2).mon();
        senders.forEach(
                sender -> wallet.faucet(Coins.ofMon(funds), sender.address()).send());
        wallet.faucet(Coins.ofMon(funds), payer.address()).send();
        // The faucet pays in the order of its requests, so the senders have their coins by then.
        awaitBalance(payer.address(), funds);
        TrainingShop shop = new TrainingShop(wallet, payer);
        for (int round = 1; round <= extent.rounds; round++) {
            try (ExecutorService threads = Executors.newFixedThreadPool(senderCount)) {
                senders.stream()
                        .map(sender -> CompletableFuture.runAsync(() -> send(sender, payer, shop), threads))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            long paid = (long) round * senderCount * (SINGLES_PER_SENDER + PAYMENTS_PER_SENDER + 2 * BATCH);
            awaitBalance(recipient.address(), paid);
            List.of("/", "/blocks", "/mempool", "/tree", "/address/" + payer.address())
                    .forEach(explorer::page);
            List.of("/api/blocks", "/api/nodes", "/api/tree").forEach(explorer::get);
        }
    }

    private void send(Sender sender, RensaWallet payer, TrainingShop shop) {
        shop.serve("customer-" + UUID.randomUUID());
        for (int i = 0; i < SINGLES_PER_SENDER; i++) {
            nodes.getFirst().submit(TransactionRequest.of(sender.pay(recipient), genesis.addressPrefix()));
        }
        nodes.forEach(node -> node.submit(
                Stream.generate(() -> sender.pay(recipient)).limit(BATCH).toList()));
        for (int i = 0; i < PAYMENTS_PER_SENDER; i++) {
            payer.pay(Coins.ofMon(1), recipient.address()).fee(Coins.ofMon(1)).send();
        }
    }

    private void awaitBalance(String address, long balance) {
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (!nodes.stream().allMatch(node -> node.account(address).balance() == balance)) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("Not every node shows a balance of %s after %s s: %s"
                        .formatted(
                                balance,
                                BOUND.toSeconds(),
                                nodes.stream().map(NodeClient::status).toList()));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** An account that counts its own nonces. One thread uses it at a time. */
    private final class Sender {

        private final PrivateKey key;
        private long nextNonce;

        Sender(int number) {
            this.key = PrivateKey.of(Sha256.hash(("training account " + number).getBytes(StandardCharsets.UTF_8)));
        }

        String address() {
            return new Address(genesis.addressPrefix(), key.publicKey()).toString();
        }

        Transaction pay(Sender recipient) {
            BlockHash network = genesis.networkHash();
            Amount least = Amount.ofMon(1);
            return TransferBody.of(
                            Genesis.networkId(network), key.publicKey(), nextNonce++, recipient.key.publicKey(), least)
                    .withFee(least)
                    .sign(key, network, new byte[32]);
        }
    }
}
