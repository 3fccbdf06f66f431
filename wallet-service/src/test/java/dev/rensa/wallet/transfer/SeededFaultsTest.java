package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients pay while the database goes back to an earlier commit, the chain goes back, and a twin holds the key. Many
 * requests are equal. In the end the clients repeat them all. Each must be paid at most once, and {@code final} must be
 * true. The seed fixes the faults; the order of the wallet's threads still varies.
 */
@Tag("slow")
class SeededFaultsTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));
    private static final int STEPS = 30;

    enum Fault {
        DATABASE_GOES_BACK,
        CHAIN_GOES_BACK,
        TWIN_PAYS
    }

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final List<FakeNode> nodes = List.of(new FakeNode("a", chain));
    private final List<Runnable> requests = new ArrayList<>();

    /** The database as it was before each commit of its present history. */
    private final List<TestDatabase> commits = new CopyOnWriteArrayList<>();

    private final AtomicInteger copies = new AtomicInteger();
    private volatile boolean keepsCommits;
    private TestDatabase present;
    private WalletBench wallet;
    private WalletBench twin;
    private Account payer;
    private Account twinPayer;

    static Stream<Arguments> runs() {
        long first = Long.getLong("seed", System.nanoTime());
        System.out.println("the wallet's faults are chosen with -Dseed=" + first);
        return LongStream.range(first, first + Long.getLong("simulation.seeds", 1))
                .boxed()
                .flatMap(seed -> Stream.of(
                                List.of(Fault.DATABASE_GOES_BACK),
                                List.of(Fault.CHAIN_GOES_BACK),
                                List.of(Fault.TWIN_PAYS),
                                List.of(Fault.values()))
                        .map(faults -> Arguments.of(seed, faults)));
    }

    @BeforeEach
    void open() throws IOException {
        start(TestDatabase.sqlite(directory));
        twin = new WalletBench(Files.createDirectory(directory.resolve("twin")), chain, nodes);
        TestWallets.Created created = TestWallets.create(wallet.wallets(), "shop");
        payer = created.wallet().accounts().getFirst();
        twinPayer = TestWallets.importMnemonic(twin.wallets(), "office", created.mnemonic())
                .accounts()
                .getFirst();
        chain.fund(payer.key(), 1_000_000_000);
        chain.mine();
        wallet.round();
        twin.round();
    }

    @AfterEach
    void close() {
        wallet.close();
        twin.close();
    }

    @ParameterizedTest(name = "-Dseed={0} {1}")
    @MethodSource("runs")
    void shouldPayEachRequestAtMostOnceAndCallOnlyPaidOnesFinal(long seed, List<Fault> faults) {
        Random random = new Random(seed);
        keepsCommits = faults.contains(Fault.DATABASE_GOES_BACK);
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(5)) {
                case 0, 1 -> request("order " + step, random);
                case 2 -> chain.mine(1 + random.nextInt(3));
                case 3 -> wallet.round();
                default -> suffer(faults.get(random.nextInt(faults.size())), "order " + step, random);
            }
        }

        keepsCommits = false;
        Collections.shuffle(requests, random);
        requests.forEach(Runnable::run);
        // The chain must outgrow every height that it had, so that no lost block is still taken for a lagging node's.
        chain.mine(3 * STEPS);
        wallet.runUntil(() -> {
            twin.round();
            return chain.mempoolSize() == 0
                    && transfers().noneMatch(each -> each.state().isOpen());
        });

        List<Transfer> payments = transfers()
                .filter(each -> each.request().kind().equals(Transfer.PAYMENT))
                .toList();
        assertThat(payments.stream()
                        .filter(each -> each.state() == TransferState.FINAL)
                        .map(Transfer::transaction))
                .as("with -Dseed=%d", seed)
                .containsExactlyInAnyOrderElementsOf(chain.blocks().stream()
                        .flatMap(block -> block.transactions().stream())
                        .filter(each -> each instanceof CoinTransaction coin
                                && coin.recipient().equals(RECIPIENT))
                        .toList());
        if (!faults.contains(Fault.TWIN_PAYS)) {
            assertThat(payments).as("with -Dseed=%d", seed).allMatch(each -> each.state() == TransferState.FINAL);
        }
    }

    private void request(String key, Random random) {
        Order.Coins order = order(random);
        Runnable request = random.nextInt(4) == 0
                ? () -> WriterReplies.await(wallet.payAll(payer, List.of(order, order), key))
                : () -> wallet.pay(payer, order, key).join();
        requests.add(request);
        request.run();
    }

    private void suffer(Fault fault, String key, Random random) {
        double point = random.nextDouble();
        switch (fault) {
            case DATABASE_GOES_BACK -> {
                wallet.close();
                int commit = (int) (point * commits.size());
                TestDatabase earlier = commits.isEmpty() ? present : commits.get(commit);
                commits.subList(commit, commits.size()).clear();
                start(earlier);
            }
            case CHAIN_GOES_BACK -> chain.goBackTo(1 + (long) (point * chain.height()));
            case TWIN_PAYS -> {
                // Both pay the same at the same moment, so they choose the same nonce.
                twin.round();
                Order.Coins order = order(random);
                CompletableFuture<Acceptance> other = twin.pay(twinPayer, order, "twin " + key);
                requests.add(() -> wallet.pay(payer, order, key).join());
                requests.getLast().run();
                other.join();
            }
        }
    }

    private static Order.Coins order(Random random) {
        return TestOrders.coins(RECIPIENT, 1 + random.nextInt(2));
    }

    private Stream<Transfer> transfers() {
        return Stream.concat(wallet.transfers(payer.wallet()).stream(), twin.transfers(twinPayer.wallet()).stream());
    }

    private void start(TestDatabase database) {
        present = database;
        wallet = new WalletBench(database, directory, chain, nodes, store -> (TransferStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {TransferStore.class}, (proxy, method, arguments) -> {
                    if (keepsCommits && method.getName().startsWith("record")) {
                        commits.add(database.copyTo(directory.resolve("commit-" + copies.incrementAndGet())));
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
