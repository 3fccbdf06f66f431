package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of what has happened to an account, newest first.
 *
 * @param next {@code after} of the next page; absent on the last one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountHistoryInfo(
        List<EntryInfo> entries, @Nullable String next) {

    /**
     * An entry.
     *
     * @param kind {@code in}, {@code out}, {@code self} (a transaction to itself, also one of
     *     version 2) or {@code reward}. A list of assets also has {@code assets}: another sender's operations name the
     *     account
     * @param timestampMillis time of the block, milliseconds since 1970-01-01 UTC
     * @param change signed change of the balance in mon, including fees
     * @param transaction absent for a reward
     * @param assets what a transaction of version 2 changes in the account's lots
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EntryInfo(
            String kind,
            long height,
            String block,
            long timestampMillis,
            long change,
            @Nullable TransactionInfo transaction,
            @Nullable List<AssetChangeInfo> assets) {}

    /**
     * The change of an account's amount of one asset.
     *
     * @param change signed, in the asset's smallest unit
     * @param quantity the same as a decimal number
     */
    public record AssetChangeInfo(String asset, String symbol, long change, String quantity) {}
}
