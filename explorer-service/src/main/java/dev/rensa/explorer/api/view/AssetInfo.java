package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.TotalsView;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An asset and its totals now. Amounts are in its smallest unit.
 *
 * @param issuer address of the present issuer
 * @param holders accounts with lots that have not expired; absent until the index has the asset
 * @param definedHeight of the block that defined it, 0 for the genesis; absent like {@code holders}
 * @param today the asset's day at {@code timeMillis}
 * @param height of the block at which a node read the totals
 * @param timeMillis the ledger time at which it read them
 * @param guardian address of the account that can replace the issuer; absent if there is none
 */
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

    /**
     * Assets in the order of their symbols.
     *
     * @param next {@code after} of the next page; absent on the last one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AssetListInfo(
            List<AssetInfo> assets, @Nullable String next) {}

    /**
     * Who holds an asset at the index's tip, without expired lots.
     *
     * @param count of all holders
     */
    public record HoldersInfo(String asset, long height, long count, List<HolderInfo> largest) {}

    /**
     * One holder.
     *
     * @param amount in the asset's smallest unit
     * @param quantity the same as a decimal number
     */
    public record HolderInfo(String address, long amount, String quantity) {}

    /**
     * Transactions with operations on an asset, newest first.
     *
     * @param next {@code after} of the next page; absent on the last one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record AssetHistoryInfo(
            List<TransactionInfo> transactions, @Nullable String next) {}
}
