package dev.rensa.wallet.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.StoredRows;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.shop.sale.LimitKind;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.step.StepKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Released versions have written these texts into databases, and read them during an upgrade. None may change. */
class StoredPhrasesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        recognised as ab, which the database did not know                | true
        found ended by ab, which the database did not know               | false
        """)
    void shouldTellLostTransfersByTheirStoredSteps(String cause, boolean isLost, @TempDir Path directory) {
        FakeChain chain = FakeChain.quorum();
        try (WalletBench wallet = new WalletBench(directory, chain, List.of(new FakeNode("a", chain)))) {
            Account payer = wallet.faucet();
            Transfer transfer = wallet.pay(payer, payer.key(), 5, "k").join().transfer();
            wallet.lookUntil(() -> wallet.isIn(transfer, TransferState.SUBMITTED));

            StoredRows.replace(
                    wallet.database(),
                    wallet.current(transfer),
                    List.of(
                            new TransferEvent(transfer.id(), 1, 1, TransferState.SIGNED, "wallet", cause),
                            new TransferEvent(
                                    transfer.id(),
                                    2,
                                    1,
                                    TransferState.MINED,
                                    "wallet",
                                    "mined at height 4711 in block cd")));
            wallet.database().update("INSERT INTO divergence VALUES (999, '', 0, 'chain.behind', 0, '', '')");

            assertThat(wallet.store().lost(chain.network()))
                    .extracting(LostTransfer::height)
                    .isEqualTo(isLost ? List.of(4711L) : List.of());
        }
    }

    @Test
    void shouldKeepTheStoredFormsOfStepsAndLimits() {
        String hash = "ab".repeat(32);
        String givenUp = StepKind.withReplacement(StepKind.GIVEN_UP.cause("why"), TransactionId.fromHex(hash));

        assertThat(StepKind.values())
                .extracting(kind -> kind + "=" + kind.cause(""))
                .containsExactly(
                        "MINED=mined at height ",
                        "RECOGNISED=recognised as ",
                        "FOUND_ENDED=found ended by ",
                        "RESTORED=restored from a backup",
                        "GIVEN_UP=it cannot be paid again, because ",
                        "CANCELLED_BY_CLIENT=to be cancelled by ");
        assertThat(StepKind.minedIn(7, BlockHash.fromHex(hash))).isEqualTo("mined at height 7 in block " + hash);
        assertThat(givenUp).endsWith("why, signed as " + hash);
        assertThat(StepKind.GIVEN_UP.detailOf(givenUp)).isEqualTo("why");
        assertThat(LimitKind.values())
                .extracting(kind -> kind + "=" + kind.stored())
                .containsExactly("CHARGE=charged", "EARN=given", "REFUND=refunded", "REVOKE=taken back");
    }
}
