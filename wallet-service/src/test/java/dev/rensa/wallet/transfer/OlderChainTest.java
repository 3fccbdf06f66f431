package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.TestWallets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chain is restored from a backup that lacks final payments, and the wallet keeps its data. */
class OlderChainTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode other = new FakeNode("b", chain);
    private TestDatabase database;
    private WalletBench bench;
    private Transfer kept;
    private Transfer lost;
    private long backupHeight;
    private List<Block> whole;

    @BeforeEach
    void payBeforeAndAfterTheBackup() {
        database = TestDatabase.sqlite(directory);
        open();
        TestWallets.watch(bench.wallets(), "shop", List.of(SHOP));
        chain.mine(2);
        bench.round();
        kept = pay(1);
        bench.runUntil(() -> bench.isIn(kept, TransferState.FINAL));
        backupHeight = chain.height();
        lost = pay(10);
        bench.runUntil(() -> bench.isIn(lost, TransferState.FINAL));
        whole = chain.blocks();
        chain.goBackTo(backupHeight);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldPayALostTransferAgainAndNewOnesAfterIt() {
        restart();
        Transfer later = pay(100);

        bench.runUntil(() -> bench.isIn(later, TransferState.FINAL) && bench.isIn(lost, TransferState.FINAL));

        assertThat(chain.balance(SHOP)).isEqualTo(111);
        assertThat(bench.events(NoticeType.CHAIN_BEHIND, NoticeType.CHAIN_AHEAD))
                .extracting(Notice::type)
                .containsExactly(NoticeType.CHAIN_BEHIND);
        assertThat(bench.events(NoticeType.RECEIVED_FINAL)).hasSize(4);
        assertThat(bench.events()).extracting(Notice::name).doesNotHaveDuplicates();
    }

    @Test
    void shouldUndoLostPaymentsWithoutANewBlockOnceAllNodesAgree() {
        other.setDown(true);
        pay(100);
        rounds(35);
        assertThat(bench.current(lost).state()).isEqualTo(TransferState.FINAL);
        assertThat(bench.engine().tracker().reconciliation().missingBlocks()).isPositive();

        other.setDown(false);
        bench.lookUntil(() -> !bench.isIn(lost, TransferState.FINAL));

        assertThat(bench.current(lost).state()).isEqualTo(TransferState.SUBMITTED);
        assertThat(bench.events(NoticeType.RECEIVED_ORPHANED)).hasSize(1);
        assertThat(bench.engine().tracker().reconciliation().missingBlocks()).isZero();
    }

    @Test
    void shouldUndoOnlyLostPaymentsIfTheChainWentBackBelowAllKeptBlocks() {
        keepOnlyTheTip();
        chain.mine(10);
        restart();

        bench.round();

        assertThat(bench.current(lost).state()).isEqualTo(TransferState.SUBMITTED);
        assertThat(bench.store().history(kept.id()))
                .noneMatch(event -> event.cause().startsWith("undone"));
        assertThat(bench.events(NoticeType.RECEIVED_ORPHANED)).hasSize(1);
        assertThat(bench.events(NoticeType.CHAIN_BEHIND)).hasSize(1);
    }

    @Test
    void shouldUndoNothingWhileANodeIsDownAndTheOtherIsBelowAllKeptBlocks() {
        keepOnlyTheTip();
        restart();
        other.setDown(true);

        rounds(35);

        assertThat(bench.current(lost).state()).isEqualTo(TransferState.FINAL);
    }

    @Test
    void shouldUndoNothingWhileALaggingNodeAdvances() {
        rounds(20);
        chain.recall(whole.subList(0, (int) backupHeight + 2));
        rounds(20);

        assertThat(bench.engine().tracker().reconciliation().missingBlocks()).isPositive();
        assertThat(bench.events(NoticeType.CHAIN_BEHIND)).isEmpty();
    }

    @Test
    void shouldUndoPaymentsThatAGrowingChainContradictsBelowAllKeptBlocks() {
        chain.recall(whole);
        chain.mine(100);
        bench.round();
        chain.goBackTo(backupHeight);
        keepOnlyTheTip();
        restart();

        for (int round = 0; round < 60; round++) {
            chain.mine();
            bench.round();
        }

        assertThat(bench.events(NoticeType.RECEIVED_ORPHANED)).hasSize(1);
    }

    /** The released version gave the nonce of a lost transfer to the next one. */
    @Test
    void shouldEndALostTransferWhoseNonceAnotherOneHas() {
        database.execute("UPDATE sent SET chain = -1 WHERE amount = 10");
        restart();
        // An earlier release signs before it has compared its blocks.
        bench.engine().phase().update(bench.engine().phase().state(), Set.of(), Set.of());
        Transfer rival = pay(100);
        database.execute("UPDATE sent SET chain = 0");

        bench.runUntil(() -> bench.isIn(rival, TransferState.FINAL));

        assertThat(bench.current(lost).state()).isEqualTo(TransferState.REPLACED);
        assertThat(chain.balance(SHOP)).isEqualTo(101);
    }

    private void keepOnlyTheTip() {
        database.execute(
                "DELETE FROM followed_block WHERE height > 1 AND height < (SELECT MAX(height) FROM followed_block)");
    }

    private void rounds(int count) {
        for (int round = 0; round < count; round++) {
            bench.round();
        }
    }

    private void restart() {
        bench.close();
        open();
    }

    private void open() {
        bench = new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain), other));
    }

    private Transfer pay(long mon) {
        return bench.pay(bench.faucet(), SHOP, mon, "pays " + mon).join().transfer();
    }
}
