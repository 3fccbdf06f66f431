package dev.rensa.explorer.api.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.LotsView.LotView;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AccountLotsTest {

    private static final LotView FIRST = new LotView("aa", null, 5, false);
    private static final LotView EARLY = new LotView("bb", "2027-01-31", 1, false);
    private static final LotView LATE = new LotView("bb", null, 900, false);

    @Test
    void shouldLeaveOutAnAssetWhoseLotsAreCutOff() {
        assertThat(AccountLots.of(List.of(page("more", FIRST, EARLY))))
                .extracting(AccountLots::lots)
                .containsExactly(List.of(FIRST));
    }

    @Test
    void shouldJoinTheLotsOfSeveralPages() {
        LotView expired = new LotView("cc", "2020-01-31", 7, true);

        assertThat(AccountLots.of(List.of(page("more", FIRST, EARLY), page(null, LATE, expired))))
                .extracting(AccountLots::lots)
                .containsExactly(List.of(FIRST), List.of(EARLY, LATE));
    }

    private static LotsView page(@Nullable String next, LotView... lots) {
        return new LotsView("", true, 0, List.of(lots), List.of(), next, 1, 0);
    }
}
