package dev.rensa.wallet.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.DivergenceNotice;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Bodies of events about transfers and received payments. */
public final class EventViews {

    /** A {@link GapView} as JSON. */
    public static final String GAP = "{}";

    private EventViews() {}

    /** Reports that unknown events were missed before the next event. */
    @Schema(maxProperties = 0)
    public record GapView() {}

    /** An event of any kind. {@code type} names the kind and the new state. */
    public sealed interface WalletEvent permits TransferStepView, ReceivedStepView, DivergenceView {
        String type();

        long atMillis();
    }

    /**
     * An immutable event of a received payment. {@code GET /wallets/{walletId}/received/{id}} returns the current
     * state.
     *
     * @param sequence its sequence number
     * @param type {@code received.mined}, {@code received.final} or {@code received.orphaned}
     * @param id the transaction's id; for a reward, the block hash
     * @param kind {@code payment} or {@code reward}
     * @param sender absent for a reward
     * @param version steps of this payment so far
     * @param blockAtMillis the block's own time
     * @param transactionId of assets, whose {@code id} differs from it
     * @param operations of assets: those that pay the account, take from it, or name it as the shop
     * @param requestId if this service sent it too: the same for each payment of one request to one account, also after a
     *     restore of the ledger
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReceivedStepView(
            @Schema(examples = "4712") long sequence,
            @Schema(examples = "received.final") String type,
            String id,
            String kind,
            String walletId,
            int account,
            String network,
            @Nullable String sender,
            String recipient,
            long amount,
            String coins,
            String memo,
            int version,
            String state,
            long atMillis,
            long height,
            String block,
            long blockAtMillis,
            @Nullable String transactionId,
            @Nullable List<AssetViews.WalletOperationView> operations,
            @Nullable String requestId)
            implements WalletEvent {}

    /**
     * An immutable event of a transfer. {@code GET /transfers/{id}} returns the current state.
     *
     * @param sequence its sequence number
     * @param type {@code transfer.} and the state that it came to
     * @param version steps of this transfer before it
     * @param cause a sentence of the audit log
     * @param operations of assets, with the lots of the mined transaction from {@code mined} on
     * @param leftOut the lines of a payout that the mined transaction does not pay
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "StepView")
    public record TransferStepView(
            @Schema(examples = "4711") long sequence,
            @Schema(examples = "transfer.final") String type,
            String transferId,
            String walletId,
            int account,
            String network,
            String sender,
            String recipient,
            long amount,
            String coins,
            long fee,
            String memo,
            String kind,
            @Nullable String idempotencyKey,
            int version,
            String state,
            long atMillis,
            String actor,
            String cause,
            @Nullable List<AssetViews.WalletOperationView> operations,
            @Nullable List<AssetViews.WalletOperationView> leftOut)
            implements WalletEvent {}

    /**
     * A disagreement between the chain and the wallet's database.
     *
     * @param sequence its sequence number
     * @param type {@code chain.ahead}: the chain has transactions of this wallet's accounts that the database does not
     *     know; {@code chain.behind}: the chain lost final blocks
     * @param height of the first block with unknown transactions, or of the highest lost block
     * @param detail sentences for the operator
     */
    public record DivergenceView(
            long sequence,
            @Schema(examples = "chain.ahead") String type,
            String network,
            long height,
            String block,
            String detail,
            long atMillis)
            implements WalletEvent {

        public static DivergenceView of(DivergenceNotice notice) {
            Divergence divergence = notice.divergence();
            return new DivergenceView(
                    notice.sequence(),
                    notice.type().code(),
                    divergence.network().toHex(),
                    divergence.block().height(),
                    divergence.block().hash().toHex(),
                    divergence.detail(),
                    notice.atMillis());
        }
    }
}
