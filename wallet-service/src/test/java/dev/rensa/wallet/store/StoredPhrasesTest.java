package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Released versions have written these texts into databases, and read them during an upgrade. None may change. */
class StoredPhrasesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        recognised as ab, which the database did not know                | true
        restored from a backup: its state is being checked on the chain  | true
        found ended by ab, which the database did not know               | false
        """)
    void shouldTellLostTransfersByTheirStoredSteps(String cause, boolean isLost, @TempDir Path directory) {
        FakeChain chain = FakeChain.quorum();
        try (WalletBench wallet = new WalletBench(directory, chain, List.of(new FakeNode("a", chain)))) {
            Account payer = wallet.faucet();
            Transfer transfer = wallet.pay(payer, payer.key(), 5, "k").join().transfer();
            wallet.lookUntil(() -> wallet.isIn(transfer, TransferState.SUBMITTED));

            wallet.database().write(sql -> {
                sql.update("UPDATE transfer_event SET cause = ? WHERE version = 1", cause);
                sql.update("UPDATE transfer_event SET cause = 'mined at height 4711 in block cd' WHERE version = 2");
                sql.update("INSERT INTO divergence VALUES (999, '', 0, 'chain.behind', 0, '', '')");
            });

            assertThat(wallet.store().lost(chain.network()))
                    .extracting(LostTransfer::height)
                    .isEqualTo(isLost ? List.of(4711L) : List.of());
        }
    }
}
