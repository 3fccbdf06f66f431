package dev.rensa.wallet.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chain loses final transfers, and the replica that serves their account stops before it notices that. */
@Tag("postgres")
class OlderChainReplicasTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final TestDatabase database = TestDatabase.postgresql();
    private WalletBench keeper;
    private WalletBench holder;
    private Account faucet;
    private List<Transfer> lost;

    @BeforeEach
    void loseFinalTransfers() {
        keeper = bench();
        faucet = keeper.faucet();
        chain.mine(2);
        keeper.round();
        holder = bench();
        holder.round();
        long backupHeight = chain.height();
        lost = Stream.of(1, 10)
                .map(mon -> holder.pay(faucet, SHOP, mon, "pays " + mon).join().transfer())
                .toList();
        holder.runUntil(() -> lost.stream().allMatch(each -> holder.isIn(each, TransferState.FINAL)));
        keeper.round();
        chain.goBackTo(backupHeight);
    }

    @AfterEach
    void close() {
        holder.close();
        keeper.close();
    }

    @Test
    void shouldPayThemAgainWithoutANewRequestAfterAllReplicasHaveRestarted() {
        outgrowTheLostBlocks();
        restart();

        keeper.runUntil(() -> chain.balance(SHOP) == 11 && areFinal());
    }

    @Test
    void shouldPayThemBeforeANewRequestAfterAllReplicasHaveRestarted() {
        outgrowTheLostBlocks();
        restart();

        requirePaidWithANewRequest();
    }

    @Test
    void shouldPayThemAlthoughTheChainIsStillShorter() {
        chain.mine();
        keeper.round();
        restart();

        keeper.pay(faucet, SHOP, 100, "later").join();

        keeper.lookUntil(() -> chain.mempoolSize() == 3);
        requirePaidWithANewRequest();
    }

    private void outgrowTheLostBlocks() {
        long followed = keeper.engine().tracker().height();
        chain.mine((int) followed + 1);
        keeper.round();
    }

    private void restart() {
        close();
        keeper = bench();
    }

    private void requirePaidWithANewRequest() {
        Transfer later = keeper.pay(faucet, SHOP, 100, "later").join().transfer();
        keeper.runUntil(() -> keeper.isIn(later, TransferState.FINAL) && areFinal());

        assertThat(chain.balance(SHOP)).isEqualTo(111);
    }

    private boolean areFinal() {
        return lost.stream().allMatch(each -> keeper.isIn(each, TransferState.FINAL));
    }

    private WalletBench bench() {
        return new WalletBench(database, directory, chain, List.of(new FakeNode("a", chain)));
    }
}
