package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replica saw its payment in a block that the writer of the list of blocks never followed, and goes on from that
 * list. Both may see the chain at different times: a look is asked for by the test.
 */
@Tag("postgres")
class ChainTakeoverTest {

    private static final PublicKey RECIPIENT = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private WalletBench writer;
    private WalletBench payer;

    @BeforeEach
    void open() {
        TestDatabase database = TestDatabase.postgresql();
        List<FakeNode> nodes = List.of(new FakeNode("a", chain));
        writer = new WalletBench(database, directory, chain, nodes);
        payer = new WalletBench(database, directory, chain, nodes);
        chain.mine(3);
        writer.round();
        payer.round();
    }

    @AfterEach
    void close() {
        payer.close();
        writer.close();
    }

    @Test
    void shouldPayAgainWhatItsFormerBlocksHeldWhenItTakesTheListOver() {
        Transfer transfer = payAndSeeItMined();
        moveToAnotherBranch();
        writer.round();

        takeOver();
        payer.round();

        requirePaid(transfer);
    }

    @Test
    void shouldNotTrustTheNodeWithABlockThatTheWrittenListHasAnotherFor() {
        Transfer transfer = payAndSeeItMined();
        List<Block> former = chain.blocks();
        moveToAnotherBranch();
        writer.round();
        List<Block> next = chain.blocks();

        takeOver();
        chain.recall(former);
        chain.mine();
        payer.round();
        chain.recall(next);

        requirePaid(transfer);
    }

    @Test
    void shouldPayAgainWhatItsFormerBlocksHeldWhenItReadsTheListAgain() throws IOException {
        Transfer transfer = payAndSeeItMined();
        moveToAnotherBranch();
        writer.round();

        // As it does after a failure of the database.
        payer.engine().tracker().between(() -> true);

        requirePaid(transfer);
    }

    private Transfer payAndSeeItMined() {
        Transfer transfer =
                payer.pay(payer.faucet(), RECIPIENT, 7, "key").join().transfer();
        Patience.await().until(() -> payer.isIn(transfer, TransferState.SUBMITTED));
        chain.mine();
        payer.round();
        assertThat(payer.isIn(transfer, TransferState.MINED)).isTrue();
        return transfer;
    }

    private void moveToAnotherBranch() {
        chain.reorganise(1);
        chain.loseMempool();
    }

    private void takeOver() {
        writer.close();
        Patience.await()
                .until(() -> WriterReplies.await(payer.engine()
                        .writer()
                        .submit(chain.network(), state -> state.leases().holdsChain())));
    }

    private void requirePaid(Transfer transfer) {
        payer.runUntil(() -> payer.isIn(transfer, TransferState.FINAL));
        assertThat(chain.balance(RECIPIENT)).isEqualTo(7);
        Transfer paid = payer.current(transfer);
        long height = Objects.requireNonNull(paid.height());
        assertThat(chain.block(height).orElseThrow().hash()).isEqualTo(paid.block());
    }
}
