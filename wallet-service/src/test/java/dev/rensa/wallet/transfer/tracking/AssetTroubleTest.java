package dev.rensa.wallet.transfer.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.fixture.AssetClient;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.store.JdbcPaymentLists;
import dev.rensa.wallet.store.JdbcValidityStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests for assets meet few coins, rivals and nodes that fail. */
@Tag("slow")
class AssetTroubleTest {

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
    void shouldLowerDefaultFeesThatTheUnreservedCoinsDoNotCover() {
        finish(client.request("open", new Define(own, "")));
        chain.fund(account.key(), 1);
        AssetClient advised = new AssetClient(wallet, account, Amount.ofMon(1));
        AssetOperation issue = new Issue(own.id(), SHOP, Day.NEVER, 1, "");

        advised.payout("two transactions", Collections.nCopies(101, issue));
        Transfer first = advised.request("first", issue);
        Transfer second = advised.request("second", issue);

        assertThat(List.of(first.highestFee(), second.highestFee())).containsExactly(1L, 0L);
        assertThat(new JdbcPaymentLists(wallet.database()).usedAssets(chain.network(), account.wallet(), 9))
                .containsExactly(own.id());
    }

    @Test
    void shouldRaiseTheFeeOfTheReplacementOfARefusedDefinitionAndKeepNoValidity() {
        JdbcValidityStore validities = new JdbcValidityStore(wallet.database());
        Transfer transfer = client.request("open", new Define(own, ""));
        wallet.lookUntil(() -> wallet.isIn(transfer, TransferState.SUBMITTED));
        assertThat(validities.find(own.id())).isEqualTo(new Validity(6, 0, true));
        synchronized (chain) {
            chain.loseMempool();
            var _ = new OutsideIssuer(chain);
        }
        wallet.lookUntil(() -> wallet.current(transfer).isBeingCancelled());

        node.setRefusing(true);
        node.setNextFee(900);

        wallet.lookUntil(() -> wallet.current(transfer).offeredOrder().fee().mon() == 900);
        node.setRefusing(false);
        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FAILED));
        assertThat(wallet.current(transfer).reasonCode()).isEqualTo("symbol-taken");
        assertThat(validities.find(own.id())).isEqualTo(Validity.FOREVER);
    }

    @Test
    void shouldNeitherReviewNorExpireARequestOnTheWordOfAFailingNode() {
        node.setRefusing(true);
        Transfer transfer = client.request("open", chain.timeMillis() + 3_600_000, new Define(own, ""));
        wallet.lookUntil(() -> "foreign-origin".equals(wallet.current(transfer).reasonCode()));
        int reads = node.lotReads();
        node.setTipAhead(7_200_000);

        long height = chain.height() + 5;
        wallet.runUntil(() -> chain.height() >= height);

        assertThat(node.lotReads()).isEqualTo(reads);
        assertThat(wallet.current(transfer).state().isOpen()).isTrue();
    }

    private void finish(Transfer transfer) {
        wallet.runUntil(() -> wallet.isIn(transfer, TransferState.FINAL));
    }
}
