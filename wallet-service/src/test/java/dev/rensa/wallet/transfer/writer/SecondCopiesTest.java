package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A wallet with two nodes of a quorum network. */
class SecondCopiesTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));

    private final FakeChain chain = FakeChain.quorum();
    private final List<FakeNode> nodes = List.of(new FakeNode("http://a", chain), new FakeNode("http://b", chain));

    private WalletBench bench;
    private FakeNode best;

    @BeforeEach
    void open(@TempDir Path directory) {
        nodes.forEach(node -> node.setHearsQuorum(true));
        bench = new WalletBench(directory, chain, nodes);
        bench.round();
        String url = bench.nodes().usable().getFirst().url();
        best = nodes.stream().filter(node -> node.url().equals(url)).findFirst().orElseThrow();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void shouldSubmitOnceWhatArrives() {
        for (int payment = 0; payment < 3; payment++) {
            submit("tea-" + payment);
            chain.mine();
            bench.round();
        }
        bench.round();

        assertThat(nodes.stream().mapToInt(FakeNode::submissions).sum()).isEqualTo(3);
    }

    @Test
    void shouldPassANodeThatDropsTransactionsAndThenNotWaitForItAgain() {
        best.swallow();
        submit("tea");
        assertThat(chain.mempoolSize()).isZero();

        bench.round();
        bench.round();
        Patience.until("the other node has it", () -> chain.mempoolSize() == 1);

        submit("cake");
        assertThat(chain.mempoolSize()).isEqualTo(2);
    }

    @Test
    void shouldPassANodeThatHoldsASubmission() {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        best.holdSubmissionsUntil(end);
        try {
            submit("tea");
            submit("cake");

            assertThat(chain.mempoolSize()).isEqualTo(2);
        } finally {
            end.complete(true);
        }
    }

    @Test
    void shouldDoubtOnlyATransferThatHasWaitedLong() {
        List<Transfer> sent =
                List.of(bench.pay(bench.faucet(), SHOP, 5, "tea").join().transfer());
        long since = sent.getFirst().status().updatedAtMillis();
        SecondCopies afterRestart = new SecondCopies();

        assertThat(afterRestart.doubts(sent, since + 1_000)).isFalse();
        assertThat(afterRestart.doubts(sent, since + 6_000)).isTrue();
        assertThat(afterRestart.areWanted()).isTrue();
    }

    private void submit(String key) {
        Transfer transfer = bench.pay(bench.faucet(), SHOP, 5, key).join().transfer();
        Patience.until("a node has accepted it", () -> bench.isIn(transfer, TransferState.SUBMITTED));
    }
}
