package dev.rensa.node.api;

import static dev.rensa.node.chain.CafeChain.HANAKO;
import static dev.rensa.node.chain.CafeChain.ISSUER;
import static dev.rensa.node.chain.CafeChain.KIOSK;
import static dev.rensa.node.chain.CafeChain.POINT;
import static dev.rensa.node.chain.CafeChain.SHOP;
import static dev.rensa.node.chain.CafeChain.day;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.AssetDaysView.DayFigures;
import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.transaction.AssetOperation;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The answers after {@link CafeChain#undoSales}, which undoes sales from before the switch to rules 3. */
class ReversalAnswersTest {

    private final CafeChain cafe = new CafeChain(new InMemoryStorage()).story();
    private final AssetResource api = apiOf(cafe);

    @Test
    void shouldCountReversalsOnTheirOwnDaysAndLeaveAClosedMonth() {
        StatementView before = api.assetStatement("POINT", null, "2026-01-31");

        cafe.undoSales();

        assertThat(api.assetStatement("POINT", null, "2026-01-31"))
                .usingRecursiveComparison()
                .ignoringFields("height", "timeMillis")
                .isEqualTo(before);
        StatementView march = api.assetStatement("POINT", null, null);
        assertThat(List.of(march.issued(), march.revoked(), march.redeemed(), march.refunded(), march.expired()))
                .containsExactly(-30L, 30L, -127L, 127L, 100L);
        assertThat(march.closing()).isEqualTo(new TotalsView(840, 218, 350, 272));
        assertThat(api.assetDays("POINT", "2026-03-01", "2026-03-31").days())
                .containsExactly(
                        new DayFigures("2026-03-05", -30, -120, 100, 120, 30),
                        new DayFigures("2026-03-06", 0, -7, 0, 7, 0));
    }

    @Test
    void shouldSubtractRefundsFromWhatAShopIsOwed() {
        cafe.undoSales();

        StatementView year = api.assetStatement("POINT", "2026-01-01", null);

        assertThat(year.shops())
                .containsExactly(new ShopView(address(KIOSK), 193, 7), new ShopView(address(SHOP), 25, 120));
        assertThat(List.of(year.unlisted(), year.unlistedRefunds())).containsOnly(0L);
        assertThat(api.assetShops("POINT", null, null, address(SHOP), null, 1).shops())
                .containsExactly(new ShopView(address(SHOP), -120, 120));
        try (Response csv = api.assetStatementCsv("POINT", null, null)) {
            assertThat(new String((byte[]) csv.getEntity(), StandardCharsets.UTF_8).replace("\"", ""))
                    .contains(",redeemed,,-127\r", ",refunded,,127\r", ",revoked,,30\r")
                    .contains(",shop," + address(SHOP) + ",-120\r", ",shop-refunded," + address(SHOP) + ",120\r");
        }
    }

    @Test
    void shouldListWhatHasUndoneASale() {
        cafe.undoSales();

        ReversalsView sale = api.assetReversals("POINT", idIn(3));

        assertThat(sale.transactions())
                .containsExactly(new ReversalView(idIn(7), 7, 120, 0), new ReversalView(idIn(8), 8, 7, 0));
        assertThat(List.of(sale.refunded(), sale.revoked(), sale.nextNonce())).containsExactly(127L, 0L, 5L);
        assertThat(sale.complete()).isTrue();
        assertThat(api.assetReversals("POINT", idIn(2)).revoked()).isEqualTo(30);
        assertThat(api.assetReversals("YEN", idIn(3)).transactions()).isEmpty();
    }

    @Test
    void shouldNotClaimToKnowTheRefundsBeforeItsSnapshot() {
        // The sale and the refund before the snapshot cancel out in the totals, but not at either shop.
        cafe.undoSales().at("2026-04-01T03:00:00Z").send(HANAKO, CafeChain.redeem(KIOSK, day("2026-06-30"), 9));
        cafe.send(
                ISSUER,
                new AssetOperation.Refund(
                        POINT.id(), HANAKO.publicKey(), SHOP, cafe.transactionIn(3), day("2026-06-30"), 9, ""));
        cafe.send(ISSUER).send(ISSUER).growTo(17);
        CafeChain joined = new CafeChain(new InMemoryStorage())
                .takeHeaders(cafe)
                .download(cafe.chain().committedStates().getFirst().state());
        assertThat(joined.chain().installer().install()).isTrue();

        AssetResource late = apiOf(joined.follow(cafe));

        StatementView april = late.assetStatement("POINT", null, null);
        assertThat(List.of(april.refunded(), april.unlisted(), april.unlistedRefunds()))
                .containsExactly(9L, 0L, 9L);
        assertThat(late.assetShops("POINT", null, null, null, null, 9).complete())
                .isFalse();
        assertThat(late.assetReversals("POINT", idIn(3)).complete()).isFalse();
        assertThat(late.assetReversals("POINT", idIn(13)).complete()).isTrue();
        assertThat(late.asset("POINT")).isEqualTo(api.asset("POINT"));
        assertThat(late.asset("POINT").guardian()).isEqualTo(address(KIOSK));
        assertThat(late.asset("YEN").guardian()).isNull();
    }

    private String idIn(long height) {
        return cafe.transactionIn(height).toHex();
    }

    private static AssetResource apiOf(CafeChain node) {
        return new AssetResource(node.chain(), () -> new BlockContext(RulesVersion.REFUNDS, 0, "RNS"));
    }

    private static String address(PublicKey key) {
        return new Address("rns", key).toString();
    }
}
