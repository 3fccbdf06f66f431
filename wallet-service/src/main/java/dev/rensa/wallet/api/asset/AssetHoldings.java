package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.asset.AssetId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The assets that are shown for one account.
 *
 * @param views for each asset, a view that has all its lots and its standing
 * @param complete whether the account has no other assets
 */
record AssetHoldings(Map<AssetId, LotsView> views, boolean complete) {

    /** Strangers can issue any number of assets to an account, and each needs its definition. */
    static final int MAX_ASSETS = 100;

    /**
     * Chooses the assets.
     *
     * @param all the account's entries, which may be cut off
     * @param preferred the assets that come first if not all can be shown
     * @param read reads the entries of one asset
     */
    static AssetHoldings of(LotsView all, Supplier<List<AssetId>> preferred, Function<AssetId, LotsView> read) {
        Set<AssetId> seen = assetsIn(all);
        boolean isWhole = all.next() == null;
        boolean complete = isWhole && seen.size() <= MAX_ASSETS;
        Set<AssetId> candidates = new LinkedHashSet<>(complete ? List.of() : preferred.get());
        seen.stream().limit(MAX_ASSETS).forEach(candidates::add);
        Map<AssetId, LotsView> views = new LinkedHashMap<>();
        for (AssetId asset : candidates) {
            LotsView view = isWhole ? all : read.apply(asset);
            if (view.next() == null && (isWhole ? seen : assetsIn(view)).contains(asset)) {
                views.put(asset, view);
            }
            if (views.size() == MAX_ASSETS) {
                break;
            }
        }
        return new AssetHoldings(views, complete);
    }

    private static Set<AssetId> assetsIn(LotsView view) {
        return Stream.concat(
                        view.lots().stream().filter(lot -> !lot.expired()).map(LotsView.LotView::asset),
                        view.standings().stream().map(LotsView.StandingView::asset))
                .map(AssetId::fromHex)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
