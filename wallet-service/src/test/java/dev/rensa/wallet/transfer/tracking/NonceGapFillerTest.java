package dev.rensa.wallet.transfer.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.ScriptedNode;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.TestOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.writer.TransferReplacements;
import dev.rensa.wallet.transfer.writer.WriterReplies;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Accounts whose later transfers wait for a nonce while mempools are full. */
class NonceGapFillerTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);
    private final ScriptedNode full = ScriptedNode.full(node, 0);
    private WalletBench bench;
    private Account faucet;

    @BeforeEach
    void open() {
        bench = new WalletBench(directory, chain, List.of(full));
        faucet = bench.faucet();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldFillAGapWithTheFeeThatAFullMempoolAsks() {
        full.setFeeToEnter(700);
        Transfer later = leaveGapBefore(Amount.ofMon(900));

        bench.runUntil(() -> bench.isIn(later, TransferState.FINAL));

        assertThat(filler().transaction().fee()).isEqualTo(Amount.ofMon(700));
        assertThat(filler().signing().former()).isEmpty();
    }

    @Test
    void shouldRaiseTheFeeOfAFillerThatIsRefused() {
        full.setFeeToEnter(TransferReplacements.MAX_OWN_FEE + 1);
        Transfer later = leaveGapBefore(Amount.ofMon(2 * TransferReplacements.MAX_OWN_FEE));
        bench.lookUntil(() -> hasFiller() && "mempool-full".equals(filler().reasonCode()));
        assertThat(filler().transaction().fee().mon()).isEqualTo(TransferReplacements.MAX_OWN_FEE);
        for (int round = 0; round < 20; round++) {
            bench.round();
        }
        assertThat(filler().signing().former())
                .as("more than the limit is never offered")
                .isEmpty();

        full.setFeeToEnter(1);

        bench.runUntil(() -> bench.isIn(later, TransferState.FINAL));
    }

    @Test
    void shouldRaiseTheFeeOfAFillerThatAFullMempoolDropped() {
        full.setFeeToEnter(100);
        Transfer later = leaveGapBefore(Amount.ofMon(9000));
        bench.lookUntil(() -> hasFiller() && filler().state() == TransferState.SUBMITTED);

        full.setFeeToEnter(5000);
        chain.loseMempool();

        bench.runUntil(() -> bench.isIn(later, TransferState.FINAL));
        assertThat(filler().transaction().fee()).isEqualTo(Amount.ofMon(5000));
    }

    @Test
    void shouldRaiseTheFeeOfAFillerThatNoBlockHolds() {
        full.keepCheapOnes();
        Transfer later = leaveGapBefore(Amount.ofMon(9000));
        full.setFeeToEnter(100);
        bench.lookUntil(() -> hasFiller() && filler().state() == TransferState.SUBMITTED);

        full.setFeeToEnter(5000);
        chain.loseMempool();

        bench.runUntil(() -> bench.isIn(later, TransferState.FINAL));
        assertThat(filler().transaction().fee()).isEqualTo(Amount.ofMon(5000));
        assertThat(bench.store().history(filler().id()))
                .extracting(TransferEvent::cause)
                .anyMatch(cause -> cause.startsWith("the fee was raised to 5000 mon"));
    }

    @Test
    void shouldRaiseTheFeeOfACancellation() {
        Transfer transfer = pay("k", Amount.ofMon(10), 0);
        bench.lookUntil(() -> bench.isIn(transfer, TransferState.SUBMITTED));
        full.setFeeToEnter(3000);
        chain.loseMempool();

        WriterReplies.await(bench.engine().replacements().cancel(bench.current(transfer), "alice"));
        bench.runUntil(() -> bench.isIn(transfer, TransferState.REPLACED));

        assertThat(bench.current(transfer).reasonCode()).isEqualTo("cancelled");
        assertThat(bench.current(transfer).transaction().fee()).isEqualTo(Amount.ofMon(3000));
        assertThat(chain.balance(RECIPIENT)).isZero();
    }

    /** The first transfer expires unseen, and its nonce is missing. */
    private Transfer leaveGapBefore(Amount fee) {
        node.setDown(true);
        bench.round();
        pay("early", fee, 1);
        Transfer later = pay("later", fee, 0);
        chain.mine(2);
        node.setDown(false);
        chain.mine(WalletBench.CONFIRMATIONS);
        return later;
    }

    private Transfer pay(String key, Amount fee, long validUntil) {
        return bench.pay(faucet, TestOrders.coins(RECIPIENT, 5).withFee(fee).withValidUntil(validUntil), key)
                .join()
                .transfer();
    }

    private boolean hasFiller() {
        return all().stream().anyMatch(transfer -> transfer.request().kind().equals(Transfer.GAP_FILLER));
    }

    private Transfer filler() {
        return bench.current(all().stream()
                .filter(transfer -> transfer.request().kind().equals(Transfer.GAP_FILLER))
                .findFirst()
                .orElseThrow());
    }

    private List<Transfer> all() {
        return bench.transfers(faucet.wallet());
    }
}
