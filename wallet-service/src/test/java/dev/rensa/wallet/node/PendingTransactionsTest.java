package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestClock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PendingTransactionsTest {

    private final FakeChain chain = FakeChain.development();
    private final TestClock clock = new TestClock();

    @Test
    void shouldReadALargeMempoolUpToTheLimitAndReuseTheReading() {
        Nodes nodes = new Nodes(
                () -> List.of(new FakeNode("http://node", chain)),
                new NodesPolicy(false, null, OwnNodes.FIRST, false),
                clock);
        nodes.refresh();
        PendingTransactions pending = new PendingTransactions(nodes, clock);
        assertThat(pending.get().complete()).isTrue();

        submit(5001);
        PendingTransactions.Reading reading = pending.get();

        assertThat(reading.transactions()).hasSize(5000);
        assertThat(reading.transactions().getLast().nonce()).isEqualTo(4999);
        assertThat(reading.complete()).isFalse();

        chain.loseMempool();
        assertThat(pending.get()).isSameAs(reading);
        clock.pass(Duration.ofSeconds(5));
        assertThat(pending.get().transactions()).isEmpty();
    }

    private void submit(int count) {
        try (PrivateKey key = PrivateKey.of(HexFormat.of().parseHex("11".repeat(32)))) {
            chain.fund(key.publicKey(), count);
            int network = Genesis.networkId(chain.network());
            chain.submit(LongStream.range(0, count)
                    .<Transaction>mapToObj(
                            nonce -> TransferBody.of(network, key.publicKey(), nonce, key.publicKey(), Amount.ofMon(1))
                                    .sign(key, chain.network(), new byte[32]))
                    .toList());
        }
    }
}
