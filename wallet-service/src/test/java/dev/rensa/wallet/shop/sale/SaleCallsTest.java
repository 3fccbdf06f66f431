package dev.rensa.wallet.shop.sale;

import static dev.rensa.fixture.Patience.await;
import static dev.rensa.wallet.shop.sale.Cafe.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.FeesView;
import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.OutsideIssuer;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.NodesPolicy;
import dev.rensa.wallet.node.OwnNodes;
import dev.rensa.wallet.store.JdbcWalletStore;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls to nodes limit the rate of sales. These tests count them, and check what the wallet keeps instead. */
class SaleCallsTest {

    @TempDir
    Path directory;

    private Cafe cafe;

    @BeforeEach
    void open() {
        cafe = new Cafe(TestDatabase.sqlite(directory), directory);
        cafe.sell("first", 1, 0);
    }

    @AfterEach
    void close() {
        cafe.close();
    }

    @Test
    void shouldReadOnlyTheAccountAndTheLotsOfCustomerAndShop() {
        FakeNode node = cafe.shop.node;
        int accounts = node.accountReads();
        int lots = node.lotReads();
        int assets = node.assetReads();

        cafe.charge("1", 5, 0);

        assertThat(node.accountReads() - accounts).isEqualTo(1);
        assertThat(node.lotReads() - lots)
                .as("the shop's show whether it is frozen")
                .isEqualTo(2);
        assertThat(node.assetReads() - assets).isZero();
    }

    @Test
    void shouldAskForRefundsBeforeTheEarningOnlyIfTheSaleIsOld() {
        for (int minutes = 0; minutes <= 1; minutes++) {
            String order = "after-" + minutes;
            String id = cafe.charge(order, 5, 1).sale().terms().id();
            cafe.shop.wallet.runUntil(() -> cafe.sale(order).spending().isFinal());
            cafe.shop.pass(Duration.ofMinutes(minutes));

            assertThat(cafe.shop.progress.advance(id).earning().transfer()).isNotNull();
            assertThat(cafe.shop.node.reversalReads()).isEqualTo(minutes);
        }
    }

    @Test
    void shouldStoreTheKeyOfAnOlderWalletAtItsNextSale() {
        cafe.database.execute("DELETE FROM account_key");
        cafe.putBack(cafe.database);
        cafe.shop.wallet.round();

        cafe.charge("1", 5, 0);

        assertThat(new JdbcWalletStore(cafe.database.open()).sealedKey(cafe.hanako.key()))
                .isPresent();
    }

    @Test
    void shouldDateASaleByTheLedgerTime() {
        cafe.passDays(3);

        assertThat(cafe.charge("1", 5, 0).sale().terms().day()).isEqualTo(cafe.today());
    }

    @Test
    void shouldRefuseAKnownAssetThatTheLedgerHasLost() {
        cafe.chain.goBackTo(0);

        assertRefused("unknown-asset", () -> cafe.charge("1", 5, 0));
        cafe.shop.node.refuseUnknownAssets();
        assertRefused("unknown-asset", () -> cafe.charge("1", 5, 0));
        assertRefused("unknown-asset", () -> cafe.charge("1", 5, 1));
        assertRefused("unknown-asset", () -> cafe.charge("1", 5_000, 0));
        cafe.putBack(cafe.database);
        cafe.shop.wallet.round();
        // After a start, the blocks that the node lacks could hold a forgotten sale.
        assertRefused("busy", () -> cafe.charge("1", 5, 0));
    }

    @Test
    void shouldFindANewSymbolBeforeItsBlockIsFollowed() {
        FakeChain chain = FakeChain.development();
        Nodes nodes = new Nodes(
                () -> List.of(new FakeNode("b", chain)),
                new NodesPolicy(false, null, OwnNodes.FIRST, false),
                Clock.systemUTC());
        nodes.refresh();
        Assets assets = new Assets(nodes);
        assertThat(assets.definition("POINT")).isEmpty();

        OutsideIssuer other = new OutsideIssuer(chain);

        assertThat(assets.definition("POINT").orElseThrow().id()).isEqualTo(other.asset());
    }

    @Test
    void shouldAskOnceForFeesThatManyRequestsNeedAtOnce() {
        Nodes nodes = cafe.shop.wallet.nodes();
        Fees fees = new Fees(nodes, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));
        List<FutureTask<FeesView>> answers = List.of(new FutureTask<>(fees::current), new FutureTask<>(fees::current));

        // The node cannot answer while this test holds its chain.
        synchronized (cafe.chain) {
            for (Runnable answer : answers) {
                Thread request = Thread.ofPlatform().start(answer);
                await().until(() -> request.getState() != Thread.State.RUNNABLE);
            }
        }

        await().until(() -> answers.stream().allMatch(FutureTask::isDone));
        assertThat(answers.getLast().resultNow()).isSameAs(answers.getFirst().resultNow());
    }
}
