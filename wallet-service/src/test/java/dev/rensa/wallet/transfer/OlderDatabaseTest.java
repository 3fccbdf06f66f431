package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.StoredRows;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.store.JdbcApprovalStore;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The wallet's volume is put back from a snapshot, and the chain has payments that the database has forgotten. */
class OlderDatabaseTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final Order FIVE = TestOrders.coins(RECIPIENT, 5);

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private TestDatabase database;
    private WalletBench bench;
    private Account payer;

    @BeforeEach
    void open() {
        database = TestDatabase.sqlite(directory);
        bench = new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain)));
        payer = bench.newAccount("till");
        chain.fund(payer.key(), 20);
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldShareTheFaucetWithOtherWalletsWithoutAnAlarm() {
        payer = bench.faucet();
        bench.round();
        TestDatabase snapshot = snapshot();
        Transfer unknown = bench.pay(payer, FIVE, "forgotten").join().transfer();
        bench.runUntil(() -> bench.isIn(unknown, TransferState.FINAL));

        putBack(snapshot);
        bench.round();

        requireRepeatedAndPaidOnce();
        assertThat(bench.events(NoticeType.CHAIN_AHEAD)).isEmpty();
    }

    @Test
    void shouldNotPayAnApprovalAgainEvenIfItEmptiedTheAccount() {
        JdbcApprovalStore approvals = new JdbcApprovalStore(bench.database());
        approvals.add(
                new Approval(
                        "a",
                        chain.network().toHex(),
                        payer.wallet().value(),
                        "{}",
                        null,
                        "h".repeat(64),
                        Approval.WAITING,
                        "key:c",
                        1,
                        null,
                        null,
                        null,
                        false,
                        null),
                0);
        TestDatabase snapshot = snapshot();
        Transfer paid = approve().join().transfer();
        bench.runUntil(() -> bench.isIn(paid, TransferState.FINAL));
        Transaction transaction = bench.current(paid).transaction();

        putBack(snapshot);
        assertThatThrownBy(approve()::join).hasMessageContaining("may have paid this request already");
        bench.round();
        Transfer again = approve().join().transfer();
        bench.lookUntil(() -> bench.isIn(again, TransferState.FINAL));

        assertThat(bench.current(again).transaction()).isEqualTo(transaction);
        assertThat(chain.balance(RECIPIENT)).isEqualTo(20);
        assertThat(bench.events(NoticeType.CHAIN_AHEAD))
                .containsExactly(bench.engine().tracker().reconciliation().last());
        assertThat(bench.events()).noneMatch(DivergenceNotice.class::isInstance);
    }

    @Test
    void shouldHoldRequestsWhileAForgottenTransactionIsPendingAndThenPayOnlyTheNewOne() {
        TestDatabase snapshot = snapshot();
        bench.pay(payer, FIVE, "forgotten").join();
        bench.lookUntil(() -> chain.mempoolSize() == 1);

        putBack(snapshot);
        Transfer equal = bench.pay(payer, FIVE, "equal").join().transfer();
        Transfer repeated = bench.pay(payer, FIVE, "forgotten").join().transfer();
        bench.lookUntil(
                () -> Transfer.RECONCILING.equals(bench.current(repeated).reasonCode()));

        assertThat(bench.engine().tracker().reconciliation().heldTransfers()).isEqualTo(2);
        assertThatThrownBy(
                        () -> WriterReplies.await(bench.engine().replacements().cancel(repeated, "key:me")))
                .hasMessageContaining("may have paid this request already");
        bench.runUntil(() -> bench.isIn(repeated, TransferState.FINAL) && bench.isIn(equal, TransferState.FINAL));
        assertThat(bench.current(repeated).nonce()).isZero();
        assertThat(chain.balance(RECIPIENT)).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"SUBMITTED", "MINED"})
    void shouldNotTakeAForgottenTransactionForThatOfAnExpiredTransfer(TransferState state) {
        Order brief = TestOrders.coins(RECIPIENT, 1).withValidUntil(chain.height() + 1);
        Transfer expiring = bench.pay(payer, brief, "expiring").join().transfer();
        bench.lookUntil(() -> bench.isIn(expiring, TransferState.SUBMITTED));
        if (state == TransferState.MINED) {
            chain.mine();
            bench.round();
        }
        TestDatabase snapshot = snapshot();
        chain.goBackTo(0);
        chain.mine(6);
        bench.lookUntil(() -> bench.isIn(expiring, TransferState.EXPIRED));
        Transfer forgotten = bench.pay(payer, FIVE, "forgotten").join().transfer();
        bench.lookUntil(() -> bench.isIn(forgotten, TransferState.SUBMITTED));
        if (state == TransferState.MINED) {
            chain.mine();
        }

        putBack(snapshot);

        requireRepeatedAndPaidOnce();
    }

    @Test
    void shouldNotTakeAForgottenTransactionForThatOfACancelledTransfer() {
        Transfer cancelled = bench.pay(payer, TestOrders.coins(payer.key(), 1), "cancelled")
                .join()
                .transfer();
        bench.lookUntil(() -> bench.isIn(cancelled, TransferState.SUBMITTED));
        chain.loseMempool();
        StoredRows.replace(
                bench.database(), bench.current(cancelled).released(1).reserved(0, 1));
        TestDatabase snapshot = snapshot();
        putBack(database);
        database.execute("UPDATE sent SET state = 'failed'");
        bench.pay(payer, FIVE, "forgotten").join();
        bench.lookUntil(() -> chain.mempoolSize() == 1);

        putBack(snapshot);

        requireRepeatedAndPaidOnce();
    }

    @Test
    void shouldNotHoldRequestsAfterARestartWithPendingTransfers() {
        Transfer pending = bench.pay(payer, FIVE, "pending").join().transfer();
        bench.lookUntil(() -> bench.isIn(pending, TransferState.SUBMITTED));

        putBack(snapshot());
        bench.round();
        Transfer next = bench.pay(payer, FIVE, "next").join().transfer();

        assertThat(bench.current(next).nonce()).isEqualTo(1);
    }

    @Test
    void shouldAnnounceAFinalPaymentUnderTheSameIdIfAReorganisationIsForgotten() {
        TestWallets.watch(bench.wallets(), "shop", List.of(RECIPIENT));
        TestDatabase snapshot = snapshot();
        bench.pay(payer, FIVE, "k").join();
        bench.lookUntil(() -> chain.mempoolSize() == 1);
        chain.mine();
        bench.round();
        chain.reorganise(1);
        bench.runUntil(() -> !names(NoticeType.RECEIVED_FINAL).isEmpty());
        assertThat(names(NoticeType.RECEIVED_ORPHANED)).hasSize(1);
        List<String> announced = names(NoticeType.RECEIVED_FINAL);

        putBack(snapshot);
        bench.lookUntil(() -> !names(NoticeType.RECEIVED_FINAL).isEmpty());

        assertThat(names(NoticeType.RECEIVED_FINAL)).isEqualTo(announced);
    }

    @Test
    void shouldAnnounceARepeatedRequestUnderTheSameIdAndAnotherOneWithItsKeyUnderANewId() {
        TestDatabase snapshot = snapshot();
        TestDatabase second = database.copyTo(directory.resolve("second"));
        String announced = payUntilFinal(FIVE);

        putBack(snapshot);
        assertThat(payUntilFinal(FIVE)).isEqualTo(announced);

        putBack(second);
        bench.round();
        // The key pays again only if the wallet does not know its first transaction.
        second.execute("DELETE FROM unknown_transaction", "UPDATE network SET released_at = " + Long.MAX_VALUE);
        assertThat(payUntilFinal(TestOrders.coins(RECIPIENT, 6))).isNotEqualTo(announced);
    }

    @Test
    void shouldFindAForgottenTransactionThatWaitsBehindAGap() {
        TestDatabase snapshot = snapshot();
        bench.pay(payer, FIVE, "lost").join();
        Transfer queued = bench.pay(payer, FIVE, "queued").join().transfer();
        bench.lookUntil(() -> chain.mempoolSize() == 2);
        Transaction transaction = Objects.requireNonNull(bench.current(queued).transaction());

        putBack(snapshot);
        chain.loseMempool();
        chain.submit(List.of(transaction));
        Transfer repeated = bench.pay(payer, FIVE, "queued").join().transfer();
        bench.runUntil(() -> bench.isIn(repeated, TransferState.FINAL));

        assertThat(chain.balance(RECIPIENT)).isEqualTo(5);
    }

    @Test
    void shouldRecogniseATransferOfTheReleasedVersionByItsNonce() {
        Transfer transfer = bench.pay(payer, FIVE, "k").join().transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        Transfer stored = bench.current(transfer);
        Transfer.Request request = stored.request();
        Transfer.Request unmarked = new Transfer.Request(
                request.kind(), request.order(), "k", request.hash(), null, request.createdAtMillis());
        StoredRows.replace(
                bench.database(),
                new Transfer(stored.id(), stored.payer(), unmarked, stored.status(), stored.signing(), null));
        putBack(snapshot());
        try (PrivateKey key = bench.wallets().signingKey(payer.wallet(), 0, payer.key())) {
            chain.submit(List.of(FIVE.withFee(Amount.ofMon(1))
                    .toBody(Genesis.networkId(chain.network()), payer.key(), 0)
                    .sign(key, chain.network(), new byte[32])));
        }

        bench.runUntil(() -> !bench.current(transfer).state().isOpen());

        assertThat(bench.current(transfer).state()).isEqualTo(TransferState.FINAL);
    }

    @Test
    void shouldAnnounceAReceivedPaymentUnderTheSameIdAfterARestore() throws IOException {
        TestWallets.watch(bench.wallets(), "shop", List.of(RECIPIENT));
        byte[] file = bench.backup(PASSPHRASE);
        bench.pay(payer, FIVE, "order 7").join();
        bench.runUntil(() -> !bench.events(NoticeType.RECEIVED_FINAL).isEmpty());
        String announced = bench.events(NoticeType.RECEIVED_FINAL).getFirst().name();

        putBack(TestDatabase.sqlite(Files.createDirectory(directory.resolve("empty"))));
        bench.restore(file, PASSPHRASE);
        bench.lookUntil(() -> !bench.events(NoticeType.RECEIVED_FINAL).isEmpty());

        assertThat(bench.events(NoticeType.RECEIVED_FINAL))
                .extracting(Notice::name)
                .containsExactly(announced);
    }

    /** A released version kept no note of a network reset at which no transfer was open. */
    @Test
    void shouldTakeTheNextNonceFromTheChainIfAFinalTransferIsOfNoKnownChain() {
        Transfer former = bench.pay(payer, FIVE, "former").join().transfer();
        bench.runUntil(() -> bench.isIn(former, TransferState.FINAL));
        database.execute("UPDATE sent SET nonce = 500");

        putBack(snapshot());
        Transfer next = bench.pay(payer, FIVE, "next").join().transfer();
        bench.lookUntil(() -> bench.current(next).nonce() != null);

        assertThat(bench.current(next).nonce()).isEqualTo(1);
    }

    /** Transactions that were signed with these marks must stay recognisable. */
    @Test
    void shouldNeverChangeTheMarks() {
        WalletId wallet = new WalletId("w");
        TransferId id = new TransferId("i");

        assertThat(List.of(Marks.of(wallet, "k", id), Marks.of(wallet, null, id), Marks.ofLine(wallet, "k", 3)))
                .extracting(Hash::toHex)
                .containsExactly(
                        "6a03821be28fcc570241a72017877eabe9715fb83a1c22c72333225eb339d3a0",
                        "c8a48170a6ae2722d16fbb25488d90c343132a76c631ca8e9b3bc4267502fb84",
                        "00bbe46bde15c8ab3f1d0e77c8abe10f9efeb9b7c53e1c364f40e9c4d8a0d3a7");
    }

    private void requireRepeatedAndPaidOnce() {
        Transfer repeated = bench.pay(payer, FIVE, "forgotten").join().transfer();
        bench.runUntil(() -> bench.isIn(repeated, TransferState.FINAL));

        assertThat(chain.balance(RECIPIENT)).isEqualTo(5);
    }

    /** Returns the id of the event. */
    private String payUntilFinal(Order order) {
        Transfer transfer = bench.pay(payer, order, "k").join().transfer();
        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
        return names(NoticeType.TRANSFER_FINAL).getFirst();
    }

    private List<String> names(NoticeType... types) {
        return bench.events(types).stream().map(Notice::name).toList();
    }

    private CompletableFuture<Acceptance> approve() {
        new JdbcApprovalStore(bench.database()).approve("a", "key:approver", 2);
        Order all = TestOrders.coins(RECIPIENT, 20).withValidUntil(chain.height() + 100);
        return bench.engine()
                .writer()
                .accept(
                        new TransferRequest(chain.network(), payer, all, "approval a", "h", "key:c", "a"),
                        bench.account(payer.key()))
                .toCompletableFuture();
    }

    private TestDatabase snapshot() {
        return database.copyTo(directory.resolve("snapshot"));
    }

    private void putBack(TestDatabase snapshot) {
        bench.close();
        bench = new WalletBench(snapshot, directory, chain, List.of(new FakeNode("a", chain)));
    }
}
