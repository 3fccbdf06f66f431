package dev.rensa.wallet.api.payment;

import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.api.common.AssetLookup;
import org.jspecify.annotations.Nullable;

/** The parameters that all lists of payments have, as the client wrote them. */
public record ListQuery(
        @Nullable String asset,
        @Nullable String memo,
        @Nullable String state,
        @Nullable String counterparty,
        BookPeriod period,
        @Nullable String before,
        int limit) {
    /** The same query with all assets as its default. */
    ListQuery orAllAssets() {
        return new ListQuery(asset == null ? AssetLookup.ALL : asset, memo, state, counterparty, period, before, limit);
    }
}
