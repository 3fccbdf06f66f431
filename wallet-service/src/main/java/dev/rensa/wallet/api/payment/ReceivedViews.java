package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.api.asset.AssetViews;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Response bodies for received payments. Amounts are integers of mon, {@code coins} the same as decimal text. */
public final class ReceivedViews {

    private ReceivedViews() {}

    /**
     * A payment or mining reward to an account.
     *
     * @param id the transaction's id; for a reward, the block hash
     * @param kind {@code payment}, or {@code reward} for subsidy and fees of a block that the account mined
     * @param sender absent for a reward
     * @param memo what the sender wrote
     * @param state {@code mined}, {@code final}, or {@code orphaned} if the payment was undone because its block was
     *     abandoned
     * @param formerChain whether it was paid on a chain that is gone because the network was reset
     * @param position of the transaction in its block; absent for a reward
     * @param confirmations blocks from its block to the tip, inclusive; absent if the payment was undone
     * @param atMillis the block's own time
     * @param transactionId of assets, whose {@code id} differs from it
     * @param operations of assets: those that pay the account, take from it, or name it as the shop
     * @param requestId if this service sent it too. It stays the same if the request is paid again after a restore
     */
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
            @Nullable String requestId) {}

    /**
     * The search through older blocks.
     *
     * @param running whether one is under way or about to begin
     * @param nextHeight the next block to search
     * @param endHeight the last one, once it has begun
     * @param incompleteUpToHeight payments up to this block may be missing, because no node has their blocks
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SearchView(
            boolean running,
            @Nullable Long nextHeight,
            @Nullable Long endHeight,
            @Nullable Long incompleteUpToHeight) {}

    /**
     * A page, highest block first.
     *
     * @param next give it as {@code before} to get the next page; absent on the last page
     * @param incompleteUpToHeight payments up to this block may be missing, because no node has their blocks
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReceivedPage(
            List<ReceivedView> received,
            @Nullable String next,
            @Nullable Long incompleteUpToHeight) {}
}
