package dev.rensa.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.asset.StatementView.ShopView;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShopSumsTest {

    @Test
    void shouldTakeTheStatementThatLacksLeastUnlessItsNodeLags() {
        StatementView joined = statement(true, 70, 0);
        StatementView lagging = statement(false, 0, 0);
        StatementView withoutRefunds = statement(true, 0, 5);
        StatementView whole = statement(true, 0, 0);

        assertThat(ShopSums.fullestStatement(Stream.of(joined, lagging, withoutRefunds, whole)))
                .isSameAs(whole);
        assertThat(ShopSums.fullestStatement(Stream.of(joined, lagging))).isSameAs(joined);
    }

    @Test
    void shouldAskNoFurtherNodeAfterACompletePage() {
        ShopsPage whole = page(true);
        ShopsPage withoutIssues = new ShopsPage("", null, "", "", true, true, List.of(), null, 0, false);
        Stream<ShopsPage> further = Stream.generate(() -> {
            throw new AssertionError("a further node was asked");
        });

        assertThat(ShopSums.fullestPage(Stream.concat(Stream.of(page(false), withoutIssues, whole), further)))
                .isEqualTo(whole);
    }

    @Test
    void shouldTakeOnlyTheIssuesFromAnotherNodeIfNothingElseIsMissing() {
        List<ShopView> own = List.of(new ShopView("bakery", 80, 0));
        List<ShopView> raised = List.of(new ShopView("bakery", 8_000, 0, 90, 0));
        List<ShopView> added = List.of(own.getFirst(), new ShopView("bar", 500, 0));
        List<ShopView> honest = List.of(new ShopView("bakery", 80, 0, 90, 0), new ShopView("bar", 0, 0, 5, 0));
        List<List<ShopView>> others = List.of(raised, added, List.of(), honest);

        Stream<ShopsPage> pages = others.stream().map(shops -> pageOf(shops, 999, true));
        assertThat(ShopSums.fullestPage(Stream.concat(Stream.of(pageOf(own, 7, false)), pages)))
                .isEqualTo(pageOf(honest, 7, true));
        Stream<StatementView> statements = others.stream().map(shops -> statementOf(shops, 999, true));
        assertThat(ShopSums.fullestStatement(Stream.concat(Stream.of(statementOf(own, 80, false)), statements)))
                .isEqualTo(statementOf(honest, 80, true));
    }

    private static ShopsPage pageOf(List<ShopView> shops, long height, boolean hasIssues) {
        return new ShopsPage("", null, "", "", true, true, shops, null, height, hasIssues);
    }

    private static StatementView statementOf(List<ShopView> shops, long redeemed, boolean hasIssues) {
        return new StatementView(
                "", null, "", "", true, null, null, 95, redeemed, 0, shops, 0, 0, 0, 0, 0, 0, hasIssues);
    }

    private static StatementView statement(boolean closed, long unlisted, long unlistedRefunds) {
        return new StatementView(
                "", null, "", "", closed, null, null, 0, 0, 0, List.of(), unlisted, 0, 0, 0, 0, unlistedRefunds, true);
    }

    private static ShopsPage page(boolean complete) {
        return new ShopsPage("", null, "", "", true, complete, List.of(), null, 0, true);
    }
}
