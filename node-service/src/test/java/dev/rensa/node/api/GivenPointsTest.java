package dev.rensa.node.api;

import static dev.rensa.node.chain.CafeChain.HANAKO;
import static dev.rensa.node.chain.CafeChain.ISSUER;
import static dev.rensa.node.chain.CafeChain.KIOSK;
import static dev.rensa.node.chain.CafeChain.POINT;
import static dev.rensa.node.chain.CafeChain.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.service.books.StatementCsv;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node says about the points that shops gave in April. */
class GivenPointsTest {

    private static final byte[] AFTER_INDEXES = {(byte) 0xff};

    private final InMemoryStorage storage = new InMemoryStorage();
    private final CafeChain cafe = new CafeChain(storage).story().undoSales().at("2026-04-02T03:00:00Z");
    private final AssetResource api =
            new AssetResource(cafe.chain(), () -> new BlockContext(RulesVersion.REFUNDS, 0, "RNS"));

    @Test
    void shouldListWhatEachShopGaveAndTookBack() {
        cafe.send(ISSUER, give(SHOP, 90), give(KIOSK, 4), CafeChain.issue(POINT, HANAKO, Day.NEVER, 1_000));
        cafe.send(HANAKO, new AssetOperation.Redeem(POINT.id(), SHOP, Day.NEVER, 80, memo(KIOSK)));
        cafe.send(
                ISSUER,
                new AssetOperation.Revoke(
                        POINT.id(), HANAKO.publicKey(), cafe.transactionIn(9), Day.NEVER, 7, memo(SHOP)));
        ShopView shop = new ShopView(address(SHOP), 80, 0, 83, 7);
        ShopView kiosk = new ShopView(address(KIOSK), 0, 0, 4, 0);

        ShopsPage first = api.assetShops("POINT", null, null, null, null, 1);
        ShopsPage second = api.assetShops("POINT", null, null, null, first.next(), 1);

        assertThat(april().shops()).containsExactly(shop, kiosk);
        assertThat(List.of(april().issuesComplete(), first.issuesComplete())).containsOnly(true);
        assertThat(List.of(first.shops().getFirst(), second.shops().getFirst())).containsExactlyInAnyOrder(shop, kiosk);
        assertThat(second.next()).isNull();
        assertThat(csv()).contains("shop-issued," + address(SHOP) + ",83", "shop-revoked," + address(SHOP) + ",7");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAddTheBlocksThatAnEarlierReleaseHasApplied(boolean wasRolledBack) {
        cafe.send(ISSUER, give(SHOP, 1));
        StorageBatch asItLeavesThem = new StorageBatch();
        asItLeavesThem.deleteRange(AssetIndex.COLUMN, AssetIndex.endKey(), AFTER_INDEXES);
        if (wasRolledBack) {
            storage.scan(
                    AssetIndex.COLUMN,
                    AssetIndex.endKey(),
                    AFTER_INDEXES,
                    (key, value) -> asItLeavesThem.put(AssetIndex.COLUMN, key, value));
        }
        cafe.send(ISSUER, give(SHOP, 20));
        storage.commit(asItLeavesThem);
        cafe.send(ISSUER, give(SHOP, 300));
        assertThat(april().issuesComplete()).isFalse();
        assertThat(csv()).contains("unlisted-issued");

        assertThat(cafe.chain().history().indexIssues()).isTrue();
        assertThat(cafe.chain().history().indexIssues()).isFalse();
        cafe.send(ISSUER, give(SHOP, 4_000));

        assertThat(april().shops()).containsExactly(new ShopView(address(SHOP), 0, 0, 4_321, 0));
        assertThat(api.assetStatement("POINT", "2026-01-01", null).issuesComplete())
                .isTrue();
    }

    private StatementView april() {
        return api.assetStatement("POINT", null, null);
    }

    private String csv() {
        return new String(StatementCsv.toBytes(april()), StandardCharsets.UTF_8).replace("\"", "");
    }

    private static AssetOperation give(PublicKey shop, long units) {
        return new AssetOperation.Issue(POINT.id(), HANAKO.publicKey(), Day.NEVER, units, memo(shop));
    }

    private static String memo(PublicKey shop) {
        return ShopMark.of(shop, "till 1").on("4712");
    }

    private static String address(PublicKey key) {
        return new Address("rns", key).toString();
    }
}
