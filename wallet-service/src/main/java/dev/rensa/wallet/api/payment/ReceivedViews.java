package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.api.asset.AssetViews;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for received payments. Amounts are integers of mon, {@code coins} the same as decimal text. */
public final class ReceivedViews {

    private ReceivedViews() {}

    /** A payment or mining reward to an account. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReceivedView(
            @Schema(examples = "6a5d0f3c8e1b47295d60c7f8a1b2c3d4e5f60718293a4b5c6d7e8f9001122334")
            String id,

            @Schema(
                    enumeration = {"payment", "reward", "assets"},
                    examples = "payment")
            String kind,

            String walletId,
            @Schema(examples = "0") int account,
            String network,
            String recipient,
            @Nullable String sender,
            @Schema(examples = "150000000") long amount,
            @Schema(examples = "1.50000000") String coins,
            @Schema(examples = "order 4711") String memo,

            @Schema(
                    enumeration = {"mined", "final", "orphaned"},
                    examples = "final")
            String state,

            boolean formerChain,
            @Schema(examples = "1234") long height,
            String block,
            @Nullable Integer position,

            @Schema(examples = "6") @Nullable Long confirmations,

            @Schema(examples = "1767225600000") long atMillis,
            @Nullable String transactionId,
            @Nullable List<AssetViews.WalletOperationView> operations,
            @Nullable String requestId,
            @Nullable String hold) {}

    /** The search through older blocks. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SearchView(
            boolean running,
            @Nullable Long nextHeight,
            @Nullable Long endHeight,
            @Nullable Long incompleteUpToHeight) {}

    /** A page, highest block first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReceivedPage(
            List<ReceivedView> received,
            @Nullable String next,
            @Nullable Long incompleteUpToHeight) {}
}
