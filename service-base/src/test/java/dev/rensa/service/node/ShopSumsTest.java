package dev.rensa.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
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
                .isSameAs(whole);
    }

    private static StatementView statement(boolean closed, long unlisted, long unlistedRefunds) {
        return new StatementView(
                "", null, "", "", closed, null, null, 0, 0, 0, List.of(), unlisted, 0, 0, 0, 0, unlistedRefunds, true);
    }

    private static ShopsPage page(boolean complete) {
        return new ShopsPage("", null, "", "", true, complete, List.of(), null, 0, true);
    }
}
