package dev.rensa.wallet.api.books;

import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.api.common.WalletInputs;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The filters of a list of entries, as the client wrote them. */
record EntryQuery(
        @Nullable String asset,
        @Nullable String kind,
        @Nullable String memo,
        @Nullable String counterparty,
        @Nullable String reference,
        @Nullable String transaction,
        BookPeriod period) {

    static final String KINDS =
            "allocation|payment|fee|reward|issue|transfer|redeem|reclaim|expiry|refund|revoke|hold|take|release|price";

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "The symbol of the coin, or the symbol or id of an asset. Default: all",
            pattern = WalletInputs.ASSET_OR_ALL)
    @interface OfAsset {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Only entries of this kind")
    @interface OfKind {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Only the entries of the transaction with this id")
    @interface OfTransaction {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(description = "Only entries that show this `reference`", minLength = 1)
    @interface OfReference {}
}
