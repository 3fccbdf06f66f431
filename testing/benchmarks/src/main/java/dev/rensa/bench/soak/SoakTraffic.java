package dev.rensa.bench.soak;

import dev.rensa.bench.load.SignedLoad;
import dev.rensa.bench.load.Submitter;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The transfers of a soak. They are signed when they are needed, so a run of any length takes the same memory. */
final class SoakTraffic {

    private static final int SENDERS_PER_NODE = 128;

    /** A multiple of the senders, so that each of them pays as much as it receives. */
    private static final int BATCH = 4 * SENDERS_PER_NODE;

    /** Transfers in a node's mempool above which it is fed no more: those of a few seconds. */
    private static final int MAX_WAITING = 10_000;

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration BOUND = Duration.ofMinutes(3);

    /**
     * Who pays.
     *
     * @param steady for each node the account of its steady traffic
     * @param rings for each node the accounts of its full load, of which each pays the next
     */
    record Accounts(List<FundedAccount> steady, List<List<FundedAccount>> rings) {

        static Accounts of(int nodes) {
            return new Accounts(
                    range(0, nodes),
                    IntStream.range(0, nodes)
                            .mapToObj(node -> range(nodes + node * SENDERS_PER_NODE, SENDERS_PER_NODE))
                            .toList());
        }

        private static List<FundedAccount> range(int first, int count) {
            return IntStream.range(first, first + count)
                    .mapToObj(FundedAccount::new)
                    .toList();
        }

        List<FundedAccount> all() {
            return Stream.concat(steady.stream(), rings.stream().flatMap(List::stream))
                    .toList();
        }
    }

    private final Genesis genesis;
    private final BlockHash networkHash;
    private final LocalNetwork network;
    private final List<LocalNode> nodes;
    private final Accounts accounts;

    /** Receives the steady traffic. It has no coins at first. */
    private final FundedAccount shop = new FundedAccount(Integer.MAX_VALUE);

    private long sentSteadily;
    private long sentByEachOfARing;

    SoakTraffic(Genesis genesis, LocalNetwork network, Accounts accounts) {
        this.genesis = genesis;
        this.networkHash = genesis.networkHash();
        this.network = network;
        this.nodes = network.nodes();
        this.accounts = accounts;
    }

    /** All transfers so far. */
    long sent() {
        return sentSteadily + sentByEachOfARing * SENDERS_PER_NODE * nodes.size();
    }

    /** Sends transfers at even intervals to the nodes in turn, and waits until each is final exactly once. */
    void sendSteadily(int perSecond, Duration duration) {
        long each = Math.max(1, perSecond * duration.toMillis() / 1_000 / nodes.size());
        long stepNanos = Duration.ofSeconds(1).toNanos() / perSecond;
        long begin = System.nanoTime();
        atEachNode(node -> sendSteadily(node, each, begin + node * stepNanos, stepNanos * nodes.size()));
        sentSteadily += each * nodes.size();
        for (LocalNode node : nodes) {
            Await.until(
                    "the shop has each of " + sentSteadily + " transfers exactly once",
                    BOUND,
                    () -> account(node, shop) + "; " + network.summary(),
                    () -> account(node, shop).balance() == sentSteadily);
        }
    }

    /** A slow answer does not lower the rate: the transfers that became due meanwhile go in one batch. */
    private void sendSteadily(int node, long count, long beginNanos, long stepNanos) {
        FundedAccount payer = accounts.steady().get(node);
        for (long done = 0; done < count; ) {
            LockSupport.parkNanos(beginNanos + done * stepNanos - System.nanoTime());
            long due = Math.min(count, (System.nanoTime() - beginNanos) / stepNanos + 1);
            List<Transaction> batch = Stream.generate(
                            () -> payer.transfer(networkHash, shop.publicKey(), Amount.ofMon(1), Amount.ZERO))
                    .limit(Math.clamp(due - done, 1, BATCH))
                    .toList();
            BatchView answer = nodes.get(node).client().submit(batch);
            if (answer.rejected() > 0) {
                throw new IllegalStateException("a node refused the steady traffic: "
                        + answer.rejections().getFirst());
            }
            done += batch.size();
        }
    }

    /** Sends at least so many transfers as fast as the nodes take them. Returns how many became final per second. */
    double sendAtFullLoad(int transfers) {
        int batches = Math.ceilDiv(transfers, BATCH * nodes.size());
        List<SignedLoad> loads = accounts.rings().stream()
                .map(ring -> SignedLoad.sign(genesis, ring, batches, BATCH))
                .toList();
        long begin = System.nanoTime();
        atEachNode(
                node -> new Submitter(nodes.get(node).client(), loads.get(node), () -> isFull(nodes.get(node))).call());
        for (LocalNode node : nodes) {
            Await.until("the round is final", BOUND, network::summary, () -> waiting(node) == 0);
        }
        double seconds = (System.nanoTime() - begin) / 1e9;
        sentByEachOfARing += (long) batches * BATCH / SENDERS_PER_NODE;
        IntStream.range(0, nodes.size()).forEach(this::checkRing);
        return batches * BATCH * nodes.size() / seconds;
    }

    /** It pauses before it says yes, because the caller asks again at once. */
    private static boolean isFull(LocalNode node) {
        boolean isFull = waiting(node) > MAX_WAITING;
        if (isFull) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return isFull;
    }

    private static int waiting(LocalNode node) {
        return node.client().status().mempoolTransactions();
    }

    /** Each member has received what it has paid, and has lost a fee of 1 mon per transfer. */
    private void checkRing(int node) {
        long balance = genesis.allocations().getFirst().amount().mon() - sentByEachOfARing;
        for (FundedAccount member : accounts.rings().get(node)) {
            AccountView found = account(nodes.get(node), member);
            if (found.nextNonce() != sentByEachOfARing || found.balance() != balance) {
                throw new IllegalStateException(
                        "transfers were lost or doubled: after " + sentByEachOfARing + " of them a sender is " + found);
            }
        }
    }

    private AccountView account(LocalNode node, FundedAccount account) {
        return node.client().account(new Address(genesis.addressPrefix(), account.publicKey()).toString());
    }

    private void atEachNode(IntConsumer feed) {
        try (ExecutorService threads = Executors.newFixedThreadPool(nodes.size())) {
            IntStream.range(0, nodes.size())
                    .mapToObj(node -> CompletableFuture.runAsync(() -> feed.accept(node), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
