package dev.rensa.wallet.api.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.store.JdbcPayoutStore;
import dev.rensa.wallet.store.JdbcTransferEnds;
import dev.rensa.wallet.store.JdbcTransferFeed;
import dev.rensa.wallet.store.WalletDatabase;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("postgres")
class EndWatchTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.quorum();
    private final TestDatabase database = TestDatabase.postgresql();

    @Test
    void shouldSeeTheEndOfItsOwnTransferAfterAnotherReplicaTookItOver() {
        try (WalletBench first = replica();
                WalletBench second = replica();
                EndWatch watch = watchOf(first)) {
            Transfer transfer = first.pay(first.faucet(), SHOP, 1, "tea").join().transfer();
            var end = watch.watch(transfer.id(), false, Duration.ofHours(1)).orElseThrow();
            first.engine().close();
            assertThat(end).isNotDone();

            second.runUntil(() -> second.isIn(transfer, TransferState.FINAL));

            assertThat(end).succeedsWithin(Patience.BOUND);
        }
    }

    private WalletBench replica() {
        return new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain)));
    }

    private static EndWatch watchOf(WalletBench wallet) {
        WalletDatabase rows = wallet.database();
        return new EndWatch(
                new JdbcTransferEnds(rows, new JdbcPayoutStore(rows), new JdbcTransferFeed(rows)),
                wallet.engine().writer());
    }
}
