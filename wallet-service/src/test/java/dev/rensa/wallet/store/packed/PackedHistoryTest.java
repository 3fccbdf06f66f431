package dev.rensa.wallet.store.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.Crowd;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.Packing;
import dev.rensa.wallet.fixture.Rows;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.JdbcChainStore;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Packing changes no answer, and nothing that the wallet does. */
class PackedHistoryTest {
    private static final String OLDER_REPLICA =
            "INSERT INTO replica (id, lease_millis, expires_at) VALUES ('older', 9000000000000, 9000000000000)";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final OutsideIssuer issuer = new OutsideIssuer(chain);
    private TestDatabase home;
    private WalletBench wallet;
    private WalletDatabase database;
    private Account customer;
    private Account shop;

    TestDatabase database(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    TestDatabase withoutTables(Path folder) {
        return TestDatabase.sqlite(folder);
    }

    @BeforeEach
    void open() {
        home = database(directory);
        wallet = new WalletBench(home, directory, chain, List.of(new FakeNode("a", chain)));
        database = wallet.database();
        customer = wallet.wallets().create("hanako").wallet().accounts().getFirst();
        shop = wallet.wallets().create("cafe").wallet().accounts().getFirst();
        chain.fund(customer.key(), 1_000_000_000);
        chain.mine();
        wallet.round();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    @Tag("slow")
    void shouldGiveTheSameAnswersPackedAndTheSameRowsUnpackedAgain() throws IOException {
        makeHistory();
        Map<String, Object> answers = answers();
        Map<String, List<String>> rows = Rows.of(database);

        Packing.finish(database);

        assertThat(count("transfer"))
                .as("two lines of a payout, and operations with two memos")
                .isEqualTo(3);
        assertThat(count("received_payment")).isEqualTo(1);
        assertThat(answers()).containsExactlyInAnyOrderEntriesOf(answers);

        PackingSwitch.set(home.source(), false);
        Packing.finish(database);

        assertThat(Segments.TABLES).allMatch(table -> count(table) == 0);
        assertThat(Rows.of(database)).isEqualTo(rows);
    }

    @Test
    @Tag("slow")
    void shouldRestorePackedPaymentsWithoutUnpackingThem() throws IOException {
        pay(0, 5);
        Packing.finish(database);
        Map<String, List<String>> rows = Rows.of(database);
        Path there = Files.createDirectory(directory.resolve("next"));

        try (WalletBench next = new WalletBench(database(there), there, chain, List.of(new FakeNode("a", chain)))) {
            assertThat(next.restore(wallet.backup("a passphrase"), "a passphrase")
                            .transfers())
                    .isEqualTo(5);

            assertThat(rows.get("packed_transfer")).hasSize(5);
            assertThat(Rows.of(next.database())).isEqualTo(rows);
            assertThat(next.database().snapshot(PackingSwitch::admitsOlderVersions))
                    .isFalse();
        }
    }

    @Test
    void shouldPayAPackedRequestOnceAndAgainOnlyIfTheChainLosesIt() {
        long before = chain.height();
        List<Transfer> paid = pay(0, 5);
        assertThat(Packing.packer(database, Duration.ofHours(1), Clock.systemUTC())
                        .step())
                .isTrue();
        assertThat(count("packed_transfer")).as("too young").isZero();
        wallet.packAtOnce();
        wallet.round();
        assertThat(count("transfer") + count("received_payment")).isZero();
        assertThat(new JdbcChainStore(database).latestNonces(chain.network(), chain.height()))
                .containsOnlyKeys(customer.key());

        assertThat(pay(0, 5)).isEqualTo(paid);

        // The broadcaster may still deliver copies, which these blocks must not contain.
        synchronized (chain) {
            chain.goBackTo(before);
            chain.mine(20);
        }
        wallet.lookUntil(() -> wallet.received(shop.wallet(), null, null, 9).stream()
                .allMatch(payment -> payment.state() == ReceivedState.ORPHANED));
        wallet.runUntil(() -> count("packed_transfer") + count("packed_received") == 10);
        assertThat(chain.balance(shop.key())).isEqualTo(15);
        assertThat(paid).allMatch(transfer -> wallet.current(transfer).height() > before + 20);
    }

    @Test
    void shouldFindTheLastBlockOfEachSenderAmongRowsAndPackedTransfers() {
        Transfer packed =
                wallet.pay(wallet.faucet(), shop.key(), 5, null).join().transfer();
        pay(0, 1);
        wallet.runUntil(() -> wallet.isIn(packed, TransferState.FINAL));
        Packing.finish(database);
        pay(1, 2);
        Transfer last = pay(2, 3).getFirst();

        assertThat(wallet.store().lastFinalBlocks(chain.network(), List.of(packed.sender(), shop.key(), last.sender())))
                .isEqualTo(Map.of(packed.sender(), wallet.current(packed).minedIn(), last.sender(), last.minedIn()));
    }

    @Test
    @Tag("slow")
    void shouldPackFullBatchesBetweenPassesAndTheRestInTheNextPass() {
        TestClock clock = new TestClock();
        HistoryPacker packer = Packing.packer(database, Duration.ofHours(1), clock);
        pay(0, PackingPass.BATCH + 3);
        for (PaymentKind kind : PaymentKind.values()) {
            database.update("UPDATE " + kind.table() + " SET updated_at = ?", clock.millis());
        }

        List<Long> left = new ArrayList<>();
        for (int minutes : List.of(30, 29, 2, 28, 2)) {
            clock.pass(Duration.ofMinutes(minutes));
            packer.round();
            left.add(count("transfer") + count("received_payment"));
        }

        long all = 2L * (PackingPass.BATCH + 3);
        assertThat(left).containsExactly(all, all, 6L, 6L, 0L);
    }

    @Test
    @Tag("slow")
    void shouldPackBeyondItsTimeWhileManyPaymentsArrive() {
        AtomicLong millis =
                new AtomicLong(Instant.now().plus(Duration.ofHours(1)).toEpochMilli());
        InstantSource slowSteps = () -> Instant.ofEpochMilli(millis.addAndGet(200));
        pay(0, 1);
        HistoryPacker packer = Packing.packer(database, Duration.ofMillis(1), slowSteps.withZone(ZoneOffset.UTC));
        packer.round();
        assertThat(count("received_payment")).as("after one step").isOne();

        pay(1, 2);
        database.update("UPDATE event_counter SET last = last + ?", 20 * PackingPass.BATCH);
        packer.round();

        assertThat(count("transfer") + count("received_payment")).isZero();
    }

    @ParameterizedTest(name = "{0} ms after the crowd, {1} minutes after it has caught up: {2} payments are left")
    @CsvSource({"0, 59, 2", "0, 60, 0", "2000, 59, 0"})
    void shouldYieldToRequestsForALimitedTime(long calmMillis, long minutes, long left) {
        TestClock clock = new TestClock();
        RequestLoad load = new RequestLoad(clock);
        HistoryPacker packer = new HistoryPacker(database, Duration.ofMinutes(1), Duration.ofHours(1), load, clock);
        packer.round();
        pay(0, 1);
        for (PaymentKind kind : PaymentKind.values()) {
            database.update("UPDATE " + kind.table() + " SET updated_at = ?", clock.millis());
        }

        clock.pass(Duration.ofMinutes(minutes));
        Crowd.during(load, RequestLoad.CROWD, () -> clock.pass(Duration.ofMillis(calmMillis)));
        packer.round();

        assertThat(count("transfer") + count("received_payment")).isEqualTo(left);
    }

    @Test
    void shouldFreeAPackedKeyWhenTheNetworkIsReset() {
        Account faucet = wallet.faucet();
        Transfer former = wallet.pay(faucet, shop.key(), 5, "order 1").join().transfer();
        wallet.packAtOnce();
        wallet.runUntil(() -> count("packed_transfer") == 1 && chain.height() > 15);

        chain.reset();
        chain.mine(2);

        wallet.lookUntil(() -> wallet.current(former).isOfFormerChain());
        assertThat(wallet.pay(faucet, shop.key(), 5, "order 1")
                        .join()
                        .transfer()
                        .id())
                .isNotEqualTo(former.id());
    }

    @Test
    void shouldShutOlderVersionsOutWhileAnythingIsPacked() {
        pay(0, 1);
        Flyway older = Flyway.configure()
                .dataSource(home.source())
                .ignoreMigrationPatterns("*:future")
                .load();
        database.update(OLDER_REPLICA);
        Packing.finish(database);
        assertThat(count("packed_segment")).as("beside an older replica").isZero();

        database.update("DELETE FROM replica WHERE id = 'older'");
        Packing.finish(database);

        assertThat(count("packed_transfer")).isEqualTo(1);
        assertThatThrownBy(() -> database.update(OLDER_REPLICA)).isInstanceOf(DatabaseException.class);
        assertThatThrownBy(older::migrate).isInstanceOf(FlywayValidateException.class);
        home.open();

        PackingSwitch.set(home.source(), false);
        Packing.finish(database);

        older.migrate();
        assertThat(database.update(OLDER_REPLICA)).isEqualTo(1);
    }

    @Test
    void shouldPackADatabaseOfAnOlderVersionOnlyWhenAsked(@TempDir Path folder) {
        TestDatabase used = withoutTables(folder);
        Flyway.configure().dataSource(used.source()).target("61").load().migrate();
        used.execute(OLDER_REPLICA);
        WalletDatabase upgraded = used.open();
        assertThat(upgraded.number("SELECT enabled FROM packing")).isZero();

        PackingSwitch.set(used.source(), true);

        assertThat(upgraded.number("SELECT enabled FROM packing")).isOne();
        // It fails if the index was not built.
        used.execute("DROP INDEX received_event_by_payment");
    }

    /** Several blocks of coins, an undone block, assets and a payout. Events of packed and other payments alternate. */
    private void makeHistory() {
        pay(0, 2);
        issuer.issue(customer.key(), 100, Day.NEVER);
        wallet.round();
        AssetClient client = new AssetClient(wallet, customer);
        client.request("one", redeem("tea"));
        client.request("two", redeem("cake"), redeem("tea"));
        client.request("alike", redeem("tea"), redeem("tea"));
        Order line = Order.of(shop.key(), Amount.ofMon(1));
        WriterReplies.await(wallet.payAll(customer, List.of(line, line), "bonus"));
        Transfer undone = wallet.pay(customer, shop.key(), 1, null).join().transfer();
        wallet.runUntil(() -> wallet.isIn(undone, TransferState.MINED));
        chain.reorganise(1);
        wallet.round();
        pay(2, Segments.PAYMENTS + 2);
        pay(20, 22);
    }

    private Redeem redeem(String memo) {
        return new Redeem(issuer.asset(), shop.key(), Day.NEVER, 1, memo);
    }

    private List<Transfer> pay(int first, int end) {
        List<Transfer> accepted = IntStream.range(first, end)
                .mapToObj(n -> wallet.pay(
                        customer,
                        Order.of(shop.key(), Amount.ofMon(n + 1)).withMemo(n % 4 == 0 ? "tea" : "order " + n),
                        "key " + n))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .map(acceptance -> acceptance.transfer())
                .toList();
        wallet.runUntil(() -> accepted.stream().allMatch(transfer -> wallet.isIn(transfer, TransferState.FINAL)));
        return accepted.stream().map(wallet::current).toList();
    }

    private Map<String, Object> answers() {
        return HistoryAnswers.of(database, chain.network(), issuer.asset(), shop.key());
    }

    private long count(String table) {
        return database.number("SELECT COUNT(*) FROM " + table);
    }
}
