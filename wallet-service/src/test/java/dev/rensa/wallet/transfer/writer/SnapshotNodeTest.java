package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.TestWallets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.fate.Fate;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wallet that comes back while its best node, or its only one, joined from a snapshot. */
public class SnapshotNodeTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey WATCHED = PublicKey.fromHex("22".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode joined = new FakeNode("joined", chain);
    private final FakeNode full = new FakeNode("full", chain);
    private TestDatabase database;
    private WalletBench bench;
    private Account faucet;

    public TestDatabase database(Path home) {
        return TestDatabase.sqlite(home);
    }

    @BeforeEach
    void open() {
        database = database(directory);
        bench = new WalletBench(database, directory, chain, List.of(joined, full));
        faucet = bench.faucet();
        chain.mine(5);
        bench.round();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldKeepAPaymentThatIsInABlockWhichNoNodeHas() {
        Transfer transfer = submitted("k");
        returnAfterASnapshot();
        full.setDown(true);
        bench.round();

        chain.mine(10 * WalletBench.CONFIRMATIONS);
        lookTimes(2 * WalletBench.CONFIRMATIONS);

        assertThat(bench.current(transfer).state()).isEqualTo(TransferState.SUBMITTED);
        assertThat(bench.engine().tracker().height()).isEqualTo(chain.height());

        full.setDown(false);
        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));
        assertThat(chain.balance(RECIPIENT)).isEqualTo(5);
    }

    @Test
    void shouldFindAPaymentWithTheHelpOfANodeThatHasEveryBlock() {
        Transfer transfer = submitted("k");
        returnAfterASnapshot();

        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));

        assertThat(bench.store().history(transfer.id()))
                .extracting(TransferEvent::state)
                .containsExactly(
                        TransferState.REQUESTED,
                        TransferState.RESERVED,
                        TransferState.SIGNED,
                        TransferState.SUBMITTED,
                        TransferState.MINED,
                        TransferState.FINAL);
    }

    @Test
    void shouldNotTakeAMinedPaymentBackBecauseItsBlockCannotBeRead() {
        Transfer transfer = submitted("k");
        chain.mine();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.MINED));
        returnAfterASnapshot();
        full.setDown(true);

        bench.runUntil(() -> bench.isIn(transfer, TransferState.FINAL));

        assertThat(bench.store().history(transfer.id()))
                .extracting(TransferEvent::state)
                .endsWith(TransferState.SUBMITTED, TransferState.MINED, TransferState.FINAL);
    }

    @Test
    void shouldPayAndCancelWithASnapshotNodeAlone() {
        returnAfterASnapshot();
        full.setDown(true);
        Transfer paid = submitted("paid");
        Transfer cancelled = submitted("cancelled");

        WriterReplies.await(bench.engine().replacements().cancel(cancelled, "alice"));
        bench.awaitReplacement(cancelled);

        bench.runUntil(() -> bench.isIn(paid, TransferState.FINAL) && bench.isIn(cancelled, TransferState.REPLACED));
        assertThat(bench.current(cancelled).reasonCode()).isEqualTo(Fate.CANCELLED);
        assertThat(chain.balance(RECIPIENT)).isEqualTo(5);
    }

    @Test
    void shouldPassOverDeletedHeadersOnlyWhenEveryNodeLacksThem() {
        long followed = bench.engine().tracker().height();
        joined.setLacksHeaders(true);
        full.setDown(true);
        returnAfterASnapshot();
        lookTimes(3);
        assertThat(bench.engine().tracker().height()).isLessThanOrEqualTo(followed);

        full.setLacksHeaders(true);
        full.joinFromSnapshot();
        full.setDown(false);
        bench.lookUntil(() -> bench.engine().tracker().height() == chain.height());

        Transfer paid = submitted("k");
        bench.runUntil(() -> bench.isIn(paid, TransferState.FINAL));
    }

    @Test
    void shouldSubmitAgainWhileOnlyAnAbsentNodeHasTheSendersLastBlock() {
        Transfer old = submitted("old");
        bench.runUntil(() -> bench.isIn(old, TransferState.FINAL));
        chain.mine(60);
        joined.setLacksHeaders(true);
        joined.joinFromSnapshot();
        bench.lookUntil(() -> bench.engine().tracker().height() == chain.height());
        // The wallet forgets a block after 10,000 further ones.
        bench.database()
                .update(
                        "DELETE FROM followed_block WHERE height = ?",
                        bench.current(old).height());
        bench.close();
        full.setDown(true);
        bench = new WalletBench(database, directory, chain, List.of(joined, full));
        bench.round();

        Transfer dropped = submitted("new");
        chain.loseMempool();

        bench.runUntil(() -> bench.isIn(dropped, TransferState.FINAL));
    }

    @Test
    void shouldFindWhatCameInOnceANodeHasTheBlocks() {
        WalletId till =
                TestWallets.watch(bench.wallets(), "till", List.of(WATCHED)).id();
        bench.pay(faucet, WATCHED, 1, "missing").join();
        bench.lookUntil(() -> chain.mempoolSize() == 1);
        returnAfterASnapshot();
        full.setDown(true);
        bench.pay(faucet, WATCHED, 2, "known").join();

        bench.runUntil(() -> amounts(till).equals(List.of(2L)));
        lookTimes(WalletBench.CONFIRMATIONS);
        assertThat(store().search(chain.network())).isPresent();
        assertThat(amounts(till)).containsExactly(2L);

        full.setDown(false);
        bench.runUntil(() -> store().search(chain.network()).isEmpty());
        assertThat(amounts(till)).containsExactly(2L, 1L);
    }

    /** A reset is known by another first block, which also must be followed where the blocks after it are not there. */
    @Test
    void shouldNoticeThatTheNetworkWasResetAfterBlocksWerePassedOver() {
        reset(60);
        Transfer transfer = submitted("k");

        reset(20);

        assertThat(bench.current(transfer).isOfFormerChain()).isTrue();
    }

    private void reset(int blocks) {
        chain.mine(10);
        bench.round();
        chain.reset();
        chain.mine(blocks);
        full.joinFromSnapshot();
        joined.joinFromSnapshot();
        bench.lookUntil(() -> bench.engine().tracker().height() == blocks);
    }

    /** The wallet stands still while blocks come, and a node comes up from a snapshot of them. */
    private void returnAfterASnapshot() {
        bench.close();
        chain.mine(60);
        joined.joinFromSnapshot();
        bench = new WalletBench(database, directory, chain, List.of(joined, full));
    }

    private Transfer submitted(String key) {
        Transfer transfer = bench.pay(faucet, RECIPIENT, 5, key).join().transfer();
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        return transfer;
    }

    private void lookTimes(int times) {
        for (int i = 0; i < times; i++) {
            chain.mine();
            bench.round();
        }
    }

    private ReceivedStore store() {
        return new ReceivedStore(bench.database());
    }

    private List<Long> amounts(WalletId wallet) {
        return bench.received(wallet, null, null, 100).stream()
                .map(ReceivedPayment::amount)
                .map(amount -> amount.mon())
                .toList();
    }
}
