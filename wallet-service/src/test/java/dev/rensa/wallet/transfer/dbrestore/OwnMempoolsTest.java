package dev.rensa.wallet.transfer.dbrestore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.store.JdbcForgottenStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.recovery.Loss;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.recovery.RecoveryWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database has lost two requests, whose transactions wait only at an own node that is down. */
class OwnMempoolsTest {
    private static final PublicKey FIRST = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey SECOND = PublicKey.fromHex("22".repeat(32));
    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.production();
    private final FakeNode up = new FakeNode("up", chain);
    private final FakeNode late = new FakeNode("late", chain);
    private final TestClock clock = new TestClock();
    private OwnNodes own = OwnNodes.of("up", "late");
    private TestDatabase database;
    private WalletBench wallet;
    private Account payer;
    private List<Transaction> forgotten = List.of();

    @BeforeEach
    void open() {
        up.setHearsQuorum(true);
        database = TestDatabase.sqlite(directory);
        wallet = bench(database, up, late);
        payer = wallet.newAccount("payer");
        chain.fund(payer.key(), Amount.ofCoins(100).mon());
        wallet.round();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @ParameterizedTest(name = "the node passes them on at once: {0}")
    @ValueSource(booleans = {false, true})
    void shouldWaitForTheNodeAcrossARestartAndPayOnce(boolean passesThemOn) throws IOException {
        loseAndRestore(emptyDatabase(), up, late);
        restart(up, late);

        Transfer repeated = repeat(wallet);
        assertThatItWaits(repeated, "late");

        late.setDown(false);
        wallet.round();
        assertThat(wallet.current(repeated).nonce()).isNull();
        if (passesThemOn) {
            chain.submit(forgotten);
        }
        assertThatItIsPaidOnce(repeated);
    }

    @Test
    void shouldHoldOnlyTheAccountOfTheReportedTransactions() throws IOException {
        Account other = wallet.newAccount("other");
        chain.fund(other.key(), Amount.ofCoins(1).mon());
        loseAndRestore(emptyDatabase(), up, late);
        late.setDown(false);
        wallet.round();
        late.setDown(true);

        Transfer unrelated = wallet.pay(other, FIRST, 1, "other").join().transfer();

        wallet.runUntil(() -> wallet.isIn(unrelated, TransferState.FINAL));
        assertThatItIsPaidOnce(repeat(wallet));
    }

    @Test
    void shouldKnowAllTransactionsOnlyWhenBlocksHaveTheReportedOnes() throws IOException {
        loseAndRestore(emptyDatabase(), up, late);
        RecoveryPhase phase = wallet.engine().phase();
        assertThat(phase.knowsAllTransactions()).isFalse();

        late.setDown(false);
        wallet.runUntil(() -> phase.state().waits().isEmpty());
        assertThat(phase.knowsAllTransactions()).isFalse();

        chain.submit(forgotten);
        wallet.runUntil(phase::knowsAllTransactions);
    }

    @Test
    void shouldHoldALostWalletThatReturnsAfterTheNodeHasReported() throws IOException {
        byte[] backup = wallet.backup(PASSPHRASE);
        payer = wallet.createWallet("cafe", "cafe").accounts().getFirst();
        chain.fund(payer.key(), Amount.ofCoins(1).mon());
        payWhatOnlyTheLateNodeKeeps();
        database = emptyDatabase();
        restart(up, late);
        wallet.restore(backup, PASSPHRASE);
        late.setDown(false);
        wallet.runUntil(() -> wallet.engine().phase().allows(RecoveryNeed.EVERYTHING));

        wallet.createWallet("cafe", "cafe");

        assertThatItIsPaidOnce(repeat(wallet));
    }

    @Test
    void shouldEndTheWaitThoughASenderAlwaysHasANewerPendingTransaction() throws IOException {
        loseAndRestore(emptyDatabase(), up, late);
        late.keepUnshared(forgotten.subList(0, 1));
        late.setDown(false);
        wallet.round();
        assertThat(wallet.engine().phase().mempools().nextNonceOf(payer.key())).isEqualTo(1);

        chain.mineExactly(forgotten.subList(0, 1));
        late.keepUnshared(forgotten);
        for (int round = 0; round <= MempoolCheck.PAUSE_ROUNDS; round++) {
            wallet.round();
        }

        assertThat(new JdbcForgottenStore(wallet.database()).openRollback()).isEmpty();
    }

    @Test
    void shouldWaitAfterASnapshotThatTheLedgerGivesAway() {
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        Transfer mined = wallet.pay(payer, FIRST, 1, "mined").join().transfer();
        wallet.runUntil(() -> wallet.isIn(mined, TransferState.FINAL));
        payWhatOnlyTheLateNodeKeeps();
        database = snapshot;
        restart(up, late);

        Transfer repeated = repeat(wallet);
        assertThatItWaits(repeated, "late");

        late.setDown(false);
        assertThatItIsPaidOnce(repeated);
    }

    @Test
    void shouldWaitAfterAFailoverThatOnlyTheAuditLogGivesAway() {
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        payWhatOnlyTheLateNodeKeeps();
        database = snapshot;
        restart(up, late);
        wallet.audit().add("key:me", "key-revoked", "key 1");
        database.execute("DELETE FROM audit_entry WHERE action = 'key-revoked'");
        wallet.engine().review().refresh();
        wallet.round();

        Transfer repeated = repeat(wallet);
        assertThatItWaits(repeated, "late");

        late.setDown(false);
        assertThatItIsPaidOnce(repeated);
    }

    @Test
    void shouldWaitForAllNodesIfNoSettingNamesTheOwnOnes() throws IOException {
        own = OwnNodes.FIRST;
        loseAndRestore(emptyDatabase(), up, late);

        Transfer repeated = repeat(wallet);
        assertThatItWaits(repeated, "late");

        late.setDown(false);
        assertThatItIsPaidOnce(repeated);
    }

    @ParameterizedTest(name = "the node has reported them first: {0}")
    @ValueSource(booleans = {false, true})
    void shouldNoticeALaterSnapshotAfterItsOwnLateTransactions(boolean areReported) throws IOException {
        loseAndRestore(emptyDatabase(), up, late);
        late.setDown(!areReported);
        wallet.round();
        chain.mineExactly(forgotten);
        wallet.round();
        late.keepUnshared(List.of());
        late.setDown(false);
        wallet.runUntil(wallet.engine().phase()::knowsAllTransactions);
        TestDatabase snapshot = database.copyTo(directory.resolve("snapshot"));
        Transfer lost = wallet.pay(payer, FIRST, 1, "lost").join().transfer();
        wallet.runUntil(() -> wallet.isIn(lost, TransferState.FINAL));

        database = snapshot;
        restart(up, late);

        assertThat(wallet.engine().review().last().map(Loss::cause)).contains(Loss.Cause.ROLLBACK);
    }

    @Test
    void shouldWaitForANodeThatDnsListsNoMore() throws IOException {
        own = OwnNodes.parse(List.of("dns"), List.of(), true);
        restart(up, late);
        loseAndRestore(emptyDatabase(), up);
        clock.pass(OwnNodeNames.MEMORY.plusMinutes(1));

        Transfer repeated = repeat(wallet);
        assertThatItWaits(repeated, "late");

        late.setDown(false);
        restart(up, late);
        assertThatItIsPaidOnce(repeated);
    }

    @Test
    void shouldForgetANodeThatDnsHasNotListedForADay() {
        own = OwnNodes.parse(List.of("dns"), List.of(), true);
        restart(up, late);
        restart(up);

        clock.pass(OwnNodeNames.MEMORY.plusMinutes(1));
        wallet.round();

        assertThat(new JdbcForgottenStore(wallet.database()).ownNodeNames(chain.network()))
                .containsExactly("up");
    }

    @Test
    void shouldPayWithoutANodeThatTheOperatorSkips() throws IOException {
        loseAndRestore(emptyDatabase(), up, late);
        Transfer repeated = repeat(wallet);

        assertThat(wallet.engine().backupRestore().skipMissingNodes()).isTrue();

        wallet.runUntil(() -> wallet.isIn(repeated, TransferState.FINAL));
        assertThat(wallet.engine().backupRestore().skipMissingNodes()).isFalse();
    }

    @Test
    void shouldNotWaitForADeadNodeAtAnOrdinaryStartAfterASettledRestore() throws IOException {
        byte[] backup = wallet.backup(PASSPHRASE);
        database = emptyDatabase();
        restart(up, late);
        wallet.restore(backup, PASSPHRASE);
        wallet.round();
        late.setDown(true);
        restart(up, late);

        Transfer next = repeat(wallet);

        wallet.runUntil(() -> wallet.isIn(next, TransferState.FINAL));
    }

    @Test
    @Tag("postgres")
    void shouldHoldAReplicaThatStartsAfterTheRestore() throws IOException {
        loseAndRestore(TestDatabase.postgresql(), up, late);
        WalletBench restorer = wallet;
        wallet = bench(database, up, late);
        try (restorer) {
            wallet.round();
            Transfer repeated = repeat(wallet);
            restorer.close();
            clock.pass(WalletBench.LEASE);

            assertThatItWaits(repeated, "late");

            late.setDown(false);
            assertThatItIsPaidOnce(repeated);
        }
    }

    private void loseAndRestore(TestDatabase empty, FakeNode... nodes) throws IOException {
        byte[] backup = wallet.backup(PASSPHRASE);
        payWhatOnlyTheLateNodeKeeps();
        database = empty;
        restart(nodes);
        wallet.restore(backup, PASSPHRASE);
        wallet.round();
    }

    private void payWhatOnlyTheLateNodeKeeps() {
        List<Transfer> both =
                List.of(wallet.pay(payer, FIRST, 10, "order-1").join().transfer(), repeat(wallet));
        wallet.lookUntil(() -> both.stream().allMatch(each -> wallet.isIn(each, TransferState.SUBMITTED)));
        forgotten = both.stream()
                .map(each -> Objects.requireNonNull(wallet.current(each).transaction()))
                .toList();
        chain.loseMempool();
        late.keepUnshared(forgotten);
        late.setDown(true);
    }

    private Transfer repeat(WalletBench asked) {
        return asked.pay(payer, SECOND, 10, "order-2").join().transfer();
    }

    private void assertThatItWaits(Transfer transfer, String node) {
        RecoveryPhase phase = wallet.engine().phase();
        wallet.runUntil(() -> phase.state().waits().equals(Set.of(RecoveryWait.OWN_NODES)));
        chain.mine();
        wallet.round();

        assertThat(wallet.current(transfer).nonce()).isNull();
        assertThat(phase.mempools().missingNodes()).containsExactly(node);
    }

    /** The node passes its transactions on at the latest now. */
    private void assertThatItIsPaidOnce(Transfer repeated) {
        wallet.runUntil(() -> wallet.isIn(repeated, TransferState.FINAL));
        chain.submit(forgotten);
        chain.mine();

        assertThat(chain.balance(SECOND)).isEqualTo(10);
    }

    private TestDatabase emptyDatabase() throws IOException {
        return TestDatabase.sqlite(Files.createDirectory(directory.resolve("empty")));
    }

    private void restart(FakeNode... nodes) {
        wallet.close();
        wallet = bench(database, nodes);
        wallet.round();
    }

    private WalletBench bench(TestDatabase home, FakeNode... nodes) {
        return new WalletBench(
                home,
                directory,
                chain,
                List.of(nodes),
                store -> store,
                clock,
                new NodesPolicy(false, null, own, false));
    }
}
