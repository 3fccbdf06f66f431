package dev.rensa.wallet.transfer.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.store.JdbcLossStore;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What opens the review, and what waits for it. {@code GuardedAccessTest} shows who is admitted meanwhile. */
@Tag("slow")
class RestoreReviewTest {

    private static final String PASSPHRASE = "correct horse battery staple";
    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final List<WalletBench> started = new ArrayList<>();
    private TestDatabase database;
    private WalletBench wallet;
    private Account payer;
    private Mnemonic words;

    TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        database = database(directory);
        wallet = start(database);
        TestWallets.Created created = TestWallets.create(wallet.wallets(), "payer");
        payer = created.wallet().accounts().getFirst();
        words = created.mnemonic();
        chain.fund(payer.key(), 1_000);
        recover(wallet);
    }

    @AfterEach
    void close() {
        started.forEach(WalletBench::close);
    }

    @Test
    void shouldSignNothingAfterARestoreUntilItIsConfirmedAlsoAfterARestart() throws IOException {
        byte[] backup = wallet.backup(PASSPHRASE);
        pay(wallet, "lost");
        wallet.close();
        TestDatabase next = database(Files.createDirectory(directory.resolve("next")));
        WalletBench restored = start(next);

        restored.restore(backup, PASSPHRASE);
        assertThat(restored.engine().review().isOpen()).isTrue();
        restored.close();
        WalletBench restarted = start(next);

        assertWaitsForTheConfirmation(restarted);
    }

    @Test
    void shouldNotAskAgainForThePaymentsOfTheLostTime() throws IOException {
        byte[] backup = wallet.backup(PASSPHRASE);
        pay(wallet, "lost");
        wallet.close();
        WalletBench restored = start(database(Files.createDirectory(directory.resolve("next"))));

        restored.restore(backup, PASSPHRASE);
        restored.confirmRestore();
        recover(restored);

        assertThat(restored.events(NoticeType.CHAIN_AHEAD)).isNotEmpty();
        assertThat(restored.engine().review().isOpen()).isFalse();
    }

    @Test
    void shouldNoticeASnapshotByThePaymentsThatItLacks() throws IOException {
        wallet.close();
        payElsewhere();

        WalletBench snapshot = start(database);

        assertWaitsForTheConfirmation(snapshot);
        assertThat(snapshot.audit().list(null, 10))
                .extracting(AuditEntry::action)
                .contains("rollback-noticed");
    }

    @Test
    void shouldNoticeALostRevocationWithoutAnyPaymentOnEveryReplica() {
        RestoreReview other = new RestoreReview(new JdbcLossStore(database.open(), wallet.audit(), Clock.systemUTC()));
        wallet.audit().add("key:me", "key-revoked", "key 1");
        database.execute("DELETE FROM audit_entry");
        wallet.audit().add("key:me", "key-created", "key 2");

        wallet.engine().review().refresh();
        other.refresh();

        assertThat(other.isOpen()).isTrue();
        assertWaitsForTheConfirmation(wallet);
        other.refresh();
        assertThat(other.isOpen()).isFalse();
    }

    @Test
    void shouldNotConfirmALaterLossWithAnEarlierReview() {
        RestoreReview review = wallet.engine().review();
        Loss first = loseAChange();
        Loss second = loseAChange();

        assertThat(review.confirm(first)).isFalse();
        assertThat(second.fromMillis()).isEqualTo(first.fromMillis());
        assertThat(review.confirm(second)).isTrue();
    }

    @Test
    void shouldNeedNoPersonAfterARestartOrAFailoverThatHasLostOnlyTheRecordOfABackup() {
        wallet.audit().add("key:me", "key-revoked", "key 1");
        wallet.audit().addForBackup("command", "backup-started", "a file");
        wallet.engine().review().refresh();
        database.execute("DELETE FROM audit_entry WHERE action = 'backup-started'");
        wallet.engine().review().refresh();
        pay(wallet, "first");
        wallet.close();

        WalletBench restarted = start(database);
        pay(restarted, "second");

        assertThat(restarted.engine().review().last()).isEmpty();
    }

    @Test
    void shouldStayOpenWhenTheOwnerOfSomeWordsPaysElsewhere() throws IOException {
        payElsewhere();

        wallet.lookUntil(() -> !wallet.events(NoticeType.CHAIN_AHEAD).isEmpty());

        assertThat(wallet.engine().review().last()).isEmpty();
    }

    @Test
    void shouldNeedNoPersonIfAProgramThatIsKnownToShareTheKeysPaysDuringARestart() throws IOException {
        try (WalletBench other = elsewhere()) {
            pay(other, "while the wallet runs");
            wallet.lookUntil(() -> !wallet.events(NoticeType.CHAIN_AHEAD).isEmpty());
            wallet.close();
            pay(other, "while the wallet is down");
        }

        WalletBench restarted = start(database);
        recover(restarted);

        assertThat(restarted.engine().review().last()).isEmpty();
    }

    @Test
    void shouldCountTheIdleTimeBeforeTheFirstUnreadBlockAsLost() {
        wallet.audit().add("key:me", "key-created", "key 1");
        long lastChange = wallet.audit().list(null, 1).getFirst().atMillis();
        long firstBlock = lastChange + Duration.ofHours(7).toMillis();
        LossStore losses = new JdbcLossStore(wallet.database(), wallet.audit(), Clock.systemUTC());

        losses.checkSenders(Set.of(payer.key()), firstBlock, firstBlock + 1_000);

        assertThat(losses.last().map(Loss::fromMillis)).contains(lastChange);
    }

    private void assertWaitsForTheConfirmation(WalletBench bench) {
        long before = chain.balance(RECIPIENT);
        recover(bench);
        Transfer waiting = bench.pay(payer, RECIPIENT, 5, "waiting").join().transfer();
        bench.runUntil(
                () -> String.valueOf(bench.current(waiting).status().reason()).contains("wallet review"));
        for (int round = 0; round < 5; round++) {
            bench.round();
            chain.mine();
        }
        assertThat(bench.current(waiting).transaction()).isNull();

        bench.confirmRestore();

        bench.runUntil(() -> bench.isIn(waiting, TransferState.FINAL));
        assertThat(chain.balance(RECIPIENT)).isEqualTo(before + 5);
    }

    private Loss loseAChange() {
        wallet.audit().add("key:me", "key-revoked", "key 1");
        database.execute("DELETE FROM audit_entry WHERE action = 'key-revoked'");
        wallet.engine().review().refresh();
        return wallet.engine().review().last().orElseThrow();
    }

    private void payElsewhere() throws IOException {
        try (WalletBench other = elsewhere()) {
            pay(other, "elsewhere");
        }
    }

    /** A service with the same words and another database. */
    private WalletBench elsewhere() throws IOException {
        WalletBench other = start(TestDatabase.sqlite(Files.createDirectory(directory.resolve("other"))));
        TestWallets.importMnemonic(other.wallets(), "payer", words);
        return other;
    }

    private void pay(WalletBench bench, String key) {
        Transfer transfer = bench.pay(payer, RECIPIENT, 1, key).join().transfer();
        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
    }

    private WalletBench start(TestDatabase home) {
        WalletBench bench = new WalletBench(home, directory, chain, List.of(new FakeNode("a", chain)));
        started.add(bench);
        return bench.withoutAdministrator();
    }

    private static void recover(WalletBench bench) {
        bench.runUntil(() -> bench.engine().phase().allows(RecoveryNeed.EVERYTHING));
    }
}
