package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.TotalsView;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An asset and its totals now. Amounts are in its smallest unit. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AssetInfo(
        String id,
        DefinitionView definition,
        String issuer,
        TotalsView totals,
        @Nullable Long holders,
        @Nullable Long definedHeight,
        String today,
        long height,
        long timeMillis,
        @Nullable String guardian) {

    public static AssetInfo of(AssetView view, Optional<IndexedAsset> indexed) {
        return new AssetInfo(
                view.id(),
                view.definition(),
                view.issuer(),
                view.totals(),
                indexed.map(IndexedAsset::holders).orElse(null),
                indexed.map(IndexedAsset::height)
                        .filter(height -> height != IndexedAsset.UNKNOWN_HEIGHT)
                        .orElse(null),
                view.today(),
                view.height(),
                view.timeMillis(),
                view.guardian());
    }

    /** Assets in the order of their symbols. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AssetListInfo(
            List<AssetInfo> assets, @Nullable String next) {}

    /** Who holds an asset at the index's tip, without expired lots. */
    public record HoldersInfo(String asset, long height, long count, List<HolderInfo> largest, long inHolds) {}

    /** One holder. */
    public record HolderInfo(String address, long amount, String quantity) {}

    /** Transactions with operations on an asset, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AssetHistoryInfo(
            List<TransactionInfo> transactions, @Nullable String next) {}
}
