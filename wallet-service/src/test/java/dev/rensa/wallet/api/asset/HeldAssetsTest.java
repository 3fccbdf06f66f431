package dev.rensa.wallet.api.asset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HeldAssetsTest {

    private static final AssetId POINT = id(999);

    @Test
    void shouldShowAPreferredAssetBehindMoreJunkThanOneAnswerHolds() {
        LotsView all = view(null, IntStream.range(0, 1_000).toArray());

        AssetHoldings held = AssetHoldings.of(all, () -> List.of(id(5_000), POINT), _ -> all);

        assertThat(held.views()).hasSize(100).containsKey(POINT).doesNotContainKey(id(5_000));
        assertThat(held.complete()).isFalse();
    }

    @Test
    void shouldReadEachAssetOfACutOffListAndShowNoneThatIsStillCutOff() {
        Map<AssetId, LotsView> each = Map.of(id(1), view("more", 1), id(2), view(null, 2, 2), POINT, view(null, 999));

        AssetHoldings held = AssetHoldings.of(
                view("more", 1, 2), () -> List.of(POINT), asset -> Objects.requireNonNull(each.get(asset)));

        assertThat(held.views()).isEqualTo(Map.of(id(2), view(null, 2, 2), POINT, view(null, 999)));
        assertThat(held.complete()).isFalse();
    }

    private static LotsView view(@Nullable String next, int... assets) {
        List<LotsView.LotView> lots = IntStream.of(assets)
                .mapToObj(asset -> new LotsView.LotView(id(asset).toHex(), null, 1, false))
                .toList();
        return new LotsView("", true, 0, lots, List.of(), next, 1, 0);
    }

    private static AssetId id(int number) {
        return AssetId.fromHex("%064x".formatted(number));
    }
}
