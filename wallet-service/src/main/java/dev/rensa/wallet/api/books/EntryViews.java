package dev.rensa.wallet.api.books;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The bodies of entries. Quantities are signed decimal numbers. */
public final class EntryViews {

    private EntryViews() {}

    /** One change of one account's balance in one asset. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EntryView(
            String id,
            @Nullable String reverses,
            String walletId,
            int account,
            String address,
            long atMillis,

            @Schema(
                    enumeration = {
                        "allocation",
                        "payment",
                        "fee",
                        "reward",
                        "issue",
                        "transfer",
                        "redeem",
                        "reclaim",
                        "expiry",
                        "refund",
                        "revoke",
                        "hold",
                        "take",
                        "release",
                        "price"
                    })
            String kind,

            @Nullable String asset,
            String symbol,
            String quantity,
            String heldQuantity,
            String netQuantity,
            @Nullable String counterparty,
            String memo,
            @Nullable String lastDay,
            @Nullable Long height,
            @Nullable String transactionId,
            @Nullable String hold,
            String shownAs,
            String shownMemo,
            @JsonProperty("final") @Schema(name = "final") boolean isFinal,
            @Nullable String transferId,
            @Nullable String reference,
            @Nullable Map<String, String> metadata,
            @Nullable String traceId) {}

    /** A page of entries, the newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EntryPageView(
            List<EntryView> entries,
            boolean settled,
            @Nullable Boolean searching,
            @Nullable Long incompleteUpToHeight,
            @Nullable String next,
            @Nullable Boolean mayBePaid) {}
}
