package dev.rensa.wallet.transfer.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transfers whose time is over on a chain that is far below their last valid height. */
class OverdueTransfersTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String PASSPHRASE = "correct horse battery staple";

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private final FakeNode node = new FakeNode("a", chain);
    private final TestClock clock = new TestClock();
    private TestDatabase database;
    private WalletBench bench;
    private Account payer;

    @BeforeEach
    void open() {
        node.setHearsQuorum(true);
        database = TestDatabase.sqlite(directory);
        start();
        payer = bench.faucet();
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldExpireOnlyWhenItsNonceIsUsedUpAlsoAfterARestart() {
        Transfer transfer = submitted(order().withFee(Amount.ofCoins(1)));
        clock.pass(HOUR);
        bench.round();
        assertThat(bench.current(transfer).isBeingCancelled()).isFalse();

        bench.close();
        chain.loseMempool();
        clock.pass(Duration.ofMillis(1));
        start();
        bench.awaitReplacement(transfer);

        assertThat(bench.current(transfer).state().isOpen()).isTrue();
        bench.runUntil(() -> bench.isIn(transfer, TransferState.EXPIRED));
        assertThat(bench.current(transfer).transaction().fee().mon()).isEqualTo(TransferReplacements.MAX_OWN_FEE);
        assertThat(chain.nextNonce(payer.key())).isEqualTo(1);
        assertThat(chain.balance(SHOP)).isZero();
    }

    @Test
    void shouldCountAPaymentThatWinsAgainstItsCancellation() {
        Transfer transfer = submitted(order());
        node.setRefusing(true);
        clock.pass(HOUR.multipliedBy(2));
        bench.lookUntil(() -> bench.current(transfer).isBeingCancelled());

        bench.runUntil(() -> !bench.current(transfer).state().isOpen());

        assertThat(bench.current(transfer).state()).isEqualTo(TransferState.FINAL);
        assertThat(chain.balance(SHOP)).isEqualTo(5);
    }

    @Test
    void shouldNeverSignAPaymentAfterItsTime() {
        Companion delay = new Companion() {
            @Override
            public void check() {
                clock.pass(HOUR.multipliedBy(2));
            }

            @Override
            public void write(Transfer accepted) {}
        };
        TransferRequest request = new TransferRequest(chain.network(), payer, order(), "tea", "hash", "client");

        Transfer transfer = WriterReplies.await(bench.engine()
                        .writer()
                        .accept(request.with(delay), new AccountViews(bench.nodes(), clock).get(payer.key())))
                .transfer();

        bench.runUntil(() -> bench.isIn(transfer, TransferState.EXPIRED));
        assertThat(bench.current(transfer).transactions()).noneMatch(transfer::isPaidBy);
    }

    @Test
    void shouldPayAgainWhatARestoredChainHasLost() {
        chain.mine(2);
        Transfer transfer = submitted(order());
        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
        clock.pass(HOUR.multipliedBy(2));

        // The broadcaster may still deliver a copy, which these blocks must not contain.
        synchronized (chain) {
            chain.goBackTo(2);
            chain.mine(5);
        }

        bench.lookUntil(() -> chain.mempoolSize() > 0);
        bench.runUntil(() -> !bench.current(transfer).state().isOpen());
        assertThat(chain.balance(SHOP)).isEqualTo(5);
    }

    @Test
    void shouldNotCancelWhatARestoredWalletMayHaveReportedAsPaid() throws IOException {
        Transfer transfer = submitted(order());
        byte[] backup = bench.backup(PASSPHRASE);
        bench.close();
        chain.loseMempool();
        clock.pass(HOUR.multipliedBy(2));
        directory = Files.createDirectory(directory.resolve("restored"));
        database = TestDatabase.sqlite(directory);
        start();
        bench.round();

        bench.restore(backup, PASSPHRASE);

        bench.lookUntil(() -> chain.mempoolSize() > 0);
        bench.runUntil(() -> !bench.current(transfer).state().isOpen());
        assertThat(chain.balance(SHOP)).isEqualTo(5);
    }

    @ParameterizedTest(name = "the original wallet has paid it: {0}")
    @ValueSource(booleans = {false, true})
    void shouldEndAHeldTransferOfABackupAfterItsTime(boolean wasPaid) throws IOException {
        bench.vault().lock();
        Transfer transfer = bench.pay(payer, order(), "tea").join().transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.RESERVED));
        bench.vault().unlock(Optional.of(MasterSecret.ofFile(directory.resolve("secret"))), null);
        byte[] backup = bench.backup(PASSPHRASE);
        if (wasPaid) {
            bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
        }
        bench.close();
        clock.pass(HOUR.multipliedBy(2));
        directory = Files.createDirectory(directory.resolve("restored"));
        database = TestDatabase.sqlite(directory);
        start();
        bench.restore(backup, PASSPHRASE);
        assertThat(bench.current(transfer).isHeld()).isTrue();

        bench.runUntil(() -> !bench.current(transfer).state().isOpen() || chain.height() > 1_000);

        assertThat(bench.current(transfer).state()).isEqualTo(wasPaid ? TransferState.FINAL : TransferState.EXPIRED);
        assertThat(chain.balance(SHOP)).isEqualTo(wasPaid ? 5 : 0);
    }

    @Test
    void shouldLetAClientOutbidAPaymentThatTheWalletCannot() {
        Transfer transfer = submitted(order().withFee(Amount.ofCoins(1)));
        clock.pass(HOUR.multipliedBy(2));
        bench.lookUntil(() -> bench.current(transfer).isBeingCancelled());

        bench.engine()
                .replacements()
                .cancel(transfer, "alice")
                .toCompletableFuture()
                .join();

        assertThat(bench.current(transfer).highestFee()).isEqualTo(110_000_000);
        bench.awaitReplacement(transfer);
        bench.runUntil(() -> !bench.current(transfer).state().isOpen());
        assertThat(bench.current(transfer).state()).isEqualTo(TransferState.REPLACED);
    }

    @Test
    @Tag("slow")
    void shouldPayNoLineOfALargePayoutThatWaitsForItsCancellation() {
        int lines = OverdueTransfers.MAX_PER_CHECK + 1;
        bench.payAll(payer, Collections.nCopies(lines, order()), "payroll")
                .toCompletableFuture()
                .join();
        bench.lookUntil(() -> chain.mempoolSize() == lines);
        bench.close();
        chain.loseMempool();
        clock.pass(HOUR.multipliedBy(2));
        start();

        bench.round();
        Patience.await().until(() -> chain.mempoolSize() >= OverdueTransfers.MAX_PER_CHECK);
        chain.mine();

        bench.runUntil(() -> chain.nextNonce(payer.key()) == lines);
        assertThat(chain.balance(SHOP)).isZero();
    }

    @Test
    @Tag("slow")
    void shouldSubmitAllLostPaymentsAtOnce() {
        chain.mine(2);
        int lines = OverdueTransfers.MAX_PER_CHECK + 1;
        bench.payAll(payer, Collections.nCopies(lines, order()), "payroll")
                .toCompletableFuture()
                .join();
        bench.runUntil(() -> chain.nextNonce(payer.key()) == lines
                && bench.engine().tracker().height() == chain.height());
        bench.close();
        long height = chain.height();
        chain.goBackTo(2);
        chain.mine((int) height);
        clock.pass(HOUR.multipliedBy(2));
        start();

        bench.lookUntil(() -> chain.mempoolSize() == lines);

        chain.mine();
        assertThat(chain.balance(SHOP)).isEqualTo(5L * lines);
    }

    private void start() {
        bench = new WalletBench(database, directory, chain, List.of(node), store -> store, clock);
    }

    private Order.Coins order() {
        return new Order.Coins(SHOP, Amount.ofMon(5), Amount.ZERO, 36_000, "", clock.millis() + HOUR.toMillis());
    }

    private Transfer submitted(Order order) {
        Transfer transfer = bench.pay(payer, order, "tea").join().transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        return transfer;
    }
}
