package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of what has happened to an account, newest first. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record AccountHistoryInfo(
        List<EntryInfo> entries, @Nullable String next) {

    /** An entry. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EntryInfo(
            String kind,
            long height,
            String block,
            long timestampMillis,
            long change,
            @Nullable TransactionInfo transaction,
            @Nullable List<AssetChangeInfo> assets) {}

    /** The change of an account's amount of one asset. */
    public record AssetChangeInfo(String asset, String symbol, long change, String quantity) {}
}
