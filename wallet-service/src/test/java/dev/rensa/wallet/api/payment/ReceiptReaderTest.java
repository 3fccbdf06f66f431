package dev.rensa.wallet.api.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReceiptReaderTest {

    @Test
    void shouldAskAnotherNodeForADeletedBlockOrSayWhereToAsk(@TempDir Path directory) {
        FakeChain chain = FakeChain.development();
        List<FakeNode> nodes = List.of(new FakeNode("a", chain), new FakeNode("b", chain));
        try (WalletBench wallet = new WalletBench(TestDatabase.sqlite(directory), directory, chain, nodes)) {
            Transfer paid = wallet.pay(wallet.faucet(), wallet.faucet().key(), 5, "k")
                    .join()
                    .transfer();
            wallet.runUntil(() -> wallet.isIn(paid, TransferState.FINAL));
            TransactionId id = wallet.current(paid).transaction().id();
            ReceiptReader receipts = new ReceiptReader(wallet.nodes());

            ((FakeNode) wallet.nodes().usable().getFirst()).joinFromSnapshot();
            assertThat(receipts.of(id)).isNotNull();

            nodes.forEach(FakeNode::joinFromSnapshot);
            assertThatThrownBy(() -> receipts.of(id)).hasMessageContaining("/transactions/" + id.toHex() + "/receipt");
        }
    }
}
