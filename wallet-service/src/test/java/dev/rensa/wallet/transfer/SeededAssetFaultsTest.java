package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.DependentPayments;
import dev.rensa.wallet.fixture.DyingStore;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.store.record.TransferRows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A holder spends points while the issuer freezes, days end, the wallet is killed and its database goes back. In the
 * end the client repeats all requests. Each memo must be paid at most once, and exactly those that are paid must be
 * {@code final}. The seed fixes the faults; the order of the wallet's threads still varies.
 */
@Tag("slow")
class SeededAssetFaultsTest {

    private static final List<PublicKey> FRIENDS =
            List.of(PublicKey.fromHex("11".repeat(32)), PublicKey.fromHex("22".repeat(32)));
    private static final int STEPS = 60;

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);
    private final OutsideIssuer issuer = new OutsideIssuer(chain);
    private final List<Runnable> requests = new ArrayList<>();
    private final Map<String, Long> asked = new HashMap<>();
    private final List<TestDatabase> copies = new ArrayList<>();
    private final TestClock clock = new TestClock();
    private TestDatabase present;
    private WalletBench wallet;
    private @Nullable DyingStore dying;
    private Account holder;

    static LongStream seeds() {
        long first = Long.getLong("seed", System.nanoTime());
        System.out.println("the faults of assets are chosen with -Dseed=" + first);
        return LongStream.range(first, first + Long.getLong("simulation.seeds", 1));
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest(name = "-Dseed={0}")
    @MethodSource("seeds")
    void shouldPayEachLineAtMostOnceAndCallExactlyThoseFinal(long seed) {
        Random random = new Random(seed);
        start(TestDatabase.sqlite(directory), 0, false);
        holder = wallet.newAccount("hanako");
        wallet.round();
        issuer.issue(holder.key(), 300, Day.NEVER);
        copies.add(present.copyTo(directory.resolve("first")));
        for (int step = 0; step < STEPS; step++) {
            play(random, "step " + step);
            if (dying != null && dying.isDead()) {
                restart(present, 0, false);
            }
        }
        restart(present, 0, false);
        node.setRefusing(false);
        // A forgotten transaction behind a gap is mined only when a new request makes the wallet fill that gap.
        issuer.setFrozen(holder.key(), false);
        issuer.issue(holder.key(), 100, Day.NEVER);
        wallet.runUntil(() -> isDecided(() -> new AssetClient(wallet, holder)
                .request("last", new Redeem(issuer.asset(), FRIENDS.getLast(), Day.NEVER, 1, ""))));
        awaitAllEnded();
        Collections.shuffle(requests, random);
        requests.forEach(request -> wallet.runUntil(() -> isDecided(request)));
        awaitAllEnded();

        Map<String, Long> paid = sums(chain.blocks().stream()
                .flatMap(block -> block.transactions().stream())
                .filter(each -> each.sender().equals(holder.key()))
                .flatMap(each -> ((AssetTransaction) each).operations().stream()));
        assertThat(asked).as("with -Dseed=%d", seed).containsAllEntriesOf(paid);
        assertThat(sums(wallet
                        .database()
                        .query("SELECT id FROM sent WHERE state = 'final'", row -> TransferRows.id(row.getBytes(1)))
                        .stream()
                        .flatMap(id -> wallet.store().find(id).orElseThrow().paidOperations().stream())))
                .as("with -Dseed=%d", seed)
                .isEqualTo(paid);
    }

    /**
     * A café and its customers make payments that depend on each other. The ledger then loses them, its clock moves on,
     * and the wallet is killed while it pays them again. Only a last day that has passed may prevent a payment.
     * No refund is paid without its sale.
     */
    @ParameterizedTest(name = "-Dseed={0}")
    @MethodSource("seeds")
    void shouldPayEachFinalTransferOnceMoreOrListItAfterARestoreOfTheLedger(long seed) {
        Random random = new Random(seed);
        start(TestDatabase.sqlite(directory), 0, false);
        DependentPayments trade = new DependentPayments(wallet, chain, random);
        long backupHeight = chain.height();
        List<Transfer> paid = trade.make(25);
        boolean losesLots = random.nextBoolean();
        wallet.close();

        chain.restore(backupHeight, losesLots ? Duration.ofDays(5) : Duration.ofHours(2));
        start(present, 1 + random.nextInt(6), random.nextBoolean());
        Patience.await().until(() -> {
            wallet.round();
            if (dying.isDead()) {
                restart(present, random.nextInt(30), random.nextBoolean());
                return false;
            }
            clock.pass(Duration.ofHours(1));
            chain.moveClockTo(Instant.ofEpochMilli(chain.timeMillis() + (losesLots ? 300_000 : 0)));
            chain.mine();
            return paid.stream().noneMatch(each -> wallet.current(each).state().isOpen());
        });

        List<TransferId> listed = wallet.lost().stream().map(Transfer::id).toList();
        assertThat(listed).as("with -Dseed=%d", seed).hasSizeLessThan(losesLots ? paid.size() : 1);
        for (Transfer before : paid) {
            Transfer now = wallet.current(before);
            assertThat(trade.minedFor(before))
                    .as("%s with -Dseed=%d", now.status(), seed)
                    .isEqualTo(listed.contains(before.id()) ? List.of() : List.of(trade.repetitionOf(before, wallet)));
            assertThat(now.state() == TransferState.FINAL).isNotEqualTo(listed.contains(before.id()));
            assertThat(trade.salesOf(before))
                    .as("the sales of a refund with -Dseed=%d", seed)
                    .noneMatch(sale -> listed.contains(sale.id()) && !listed.contains(before.id()));
        }
    }

    private void play(Random random, String name) {
        switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> request(random, name);
            case 4, 5, 6 -> wallet.round();
            case 7 -> chain.mine(1 + random.nextInt(3));
            case 8 -> issuer.setFrozen(FRIENDS.getFirst(), random.nextBoolean());
            case 9 -> {
                chain.loseMempool();
                issuer.setFrozen(holder.key(), random.nextInt(3) == 0);
            }
            case 10 -> {
                issuer.setFrozen(holder.key(), false);
                issuer.issue(holder.key(), 1 + random.nextInt(20), issuer.day(1 + random.nextInt(2)));
            }
            case 11 -> issuer.moveClockPast(issuer.day(0));
            case 12 -> node.setRefusing(random.nextInt(3) == 0);
            case 13 -> copies.add(present.copyTo(directory.resolve(name)));
            case 14 -> restart(present, 1 + random.nextInt(6), random.nextBoolean());
            default -> {
                copies.subList(1 + random.nextInt(copies.size()), copies.size()).clear();
                restart(copies.getLast().copyTo(directory.resolve(name)), 0, false);
            }
        }
    }

    private void request(Random random, String key) {
        boolean isPayout = random.nextInt(3) == 0;
        long validFor = random.nextBoolean() ? 0 : Duration.ofHours(1).toMillis();
        List<AssetOperation> lines = new ArrayList<>();
        for (int line = 0; line < 1 + (isPayout ? 3 : random.nextInt(2)); line++) {
            Send send = new Send(
                    issuer.asset(),
                    FRIENDS.get(random.nextInt(2)),
                    Day.NEVER,
                    1 + random.nextInt(15),
                    key + "/" + line);
            asked.put(send.memo(), send.amount());
            lines.add(send);
        }
        requests.add(
                isPayout
                        ? () -> new AssetClient(wallet, holder).payout(key, lines)
                        : () -> new AssetClient(wallet, holder)
                                .request(
                                        key,
                                        validFor == 0 ? 0 : chain.timeMillis() + validFor,
                                        lines.toArray(AssetOperation[]::new)));
        isDecided(requests.getLast());
    }

    /** Sends a request. False if the client must repeat it. */
    private boolean isDecided(Runnable request) {
        try {
            wallet.nodes().refresh();
            request.run();
            return true;
        } catch (TransferRefusedException e) {
            return e.problem() != WalletProblem.BUSY;
        } catch (DatabaseException | NodeUnavailableException e) {
            return false;
        }
    }

    private void awaitAllEnded() {
        try {
            wallet.runUntil(() -> chain.mempoolSize() == 0
                    && wallet.store().open(chain.network(), holder.key()).isEmpty());
        } catch (ConditionTimeoutException e) {
            List<String> open = wallet.store().open(chain.network(), holder.key()).stream()
                    .map(each -> each.nonce() + " " + each.status() + " "
                            + each.paidOperations().size())
                    .toList();
            throw new AssertionError(wallet.account(holder.key()) + " stalls with " + open, e);
        }
    }

    private static Map<String, Long> sums(Stream<AssetOperation> operations) {
        return operations
                .filter(Send.class::isInstance)
                .map(Send.class::cast)
                .collect(Collectors.toMap(Send::memo, Send::amount, Long::sum));
    }

    private void restart(TestDatabase database, int fatalWrite, boolean afterTheWrite) {
        wallet.close();
        start(database, fatalWrite, afterTheWrite);
    }

    /** The wallet is killed at a write, unless its number is 0. */
    private void start(TestDatabase database, int fatalWrite, boolean afterTheWrite) {
        present = database;
        wallet = new WalletBench(
                database,
                directory,
                chain,
                List.of(node),
                store -> dying = new DyingStore(store, fatalWrite, afterTheWrite),
                clock);
    }
}
