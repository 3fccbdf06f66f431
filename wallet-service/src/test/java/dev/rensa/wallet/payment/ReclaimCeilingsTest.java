package dev.rensa.wallet.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reclaim of everything in a wallet with a policy. */
@Tag("slow")
class ReclaimCeilingsTest {

    private static final PublicKey SHOP = PublicKey.fromHex("11".repeat(32));

    @TempDir
    Path directory;

    private final FakeChain chain = FakeChain.development();
    private final FakeNode node = new FakeNode("a", chain);
    private TestDatabase database;
    private WalletBench wallet;
    private Account account;
    private AssetClient client;
    private AssetDefinition own;

    @BeforeEach
    void open() {
        database = TestDatabase.sqlite(directory);
        wallet = new WalletBench(database, directory, chain, List.of(node));
        account = wallet.newAccount("cafe");
        client = new AssetClient(wallet, account);
        own = OutsideIssuer.definition(account.key(), "POINT");
        chain.fund(account.key(), Amount.ofCoins(1).mon());
        wallet.round();
    }

    @AfterEach
    void close() {
        wallet.close();
    }

    @Test
    void shouldTakeWhatIsLeftUpToTheCountedAmount() {
        finish(client.request("open", new Define(own, ""), issue(100)));
        TransferRequest counted = reclaimAll("less");
        finish(client.request("spent", reclaim(1)));

        finish(client.accept(counted));
        assertThat(client.lots(SHOP)).isEmpty();
        assertThat(Spendings.of(counted.order()).assets().getFirst().units()).isEqualTo(100);

        finish(client.request("five", issue(5)));
        counted = reclaimAll("more");
        finish(client.request("thirty", issue(30)));
        Transfer limited = client.accept(counted);
        finish(limited);
        assertThat(client.lots(SHOP)).containsExactly(30L);
        assertThat(wallet.current(limited).order()).isEqualTo(limited.order());
        assertThatThrownBy(() -> client.accept(
                        limited(client.prepare("twice", 0, reclaim(30), reclaim(Placeholders.EVERYTHING)))))
                .hasMessageContaining("operation 1 (reclaim): the holder has no POINT");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 30})
    void shouldRecogniseAForgottenRequestWhateverTheHolderHasNow(long since) {
        finish(client.request("open", new Define(own, ""), issue(100)));
        TestDatabase earlier = database.copyTo(directory.resolve("earlier"));
        finish(client.accept(reclaimAll("lost-card")));
        if (since > 0) {
            finish(client.request("since", issue(since)));
        }
        long nonce = chain.nextNonce(account.key());
        wallet.close();
        wallet = new WalletBench(earlier, directory, chain, List.of(node));
        client = new AssetClient(wallet, account);
        wallet.round();

        finish(client.accept(reclaimAll("lost-card")));

        assertThat(chain.nextNonce(account.key())).isEqualTo(nonce);
    }

    private TransferRequest reclaimAll(String key) {
        return limited(client.prepare(key, 0, reclaim(Placeholders.EVERYTHING)));
    }

    private TransferRequest limited(TransferRequest request) {
        return ReclaimCeilings.apply(new PreparedTransfer(request, wallet.account(account.key())))
                .request();
    }

    private AssetOperation reclaim(long amount) {
        return new Reclaim(own.id(), SHOP, account.key(), Day.NEVER, amount, "");
    }

    private AssetOperation issue(long amount) {
        return new Issue(own.id(), SHOP, Day.NEVER, amount, "");
    }

    private void finish(Transfer transfer) {
        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FINAL));
    }
}
