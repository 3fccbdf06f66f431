package dev.rensa.wallet.api.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.books.EntryViews;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.DivergenceNotice;
import java.util.List;
import java.util.Map;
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
    public sealed interface WalletEvent
            permits TransferStepView, ReceivedStepView, EntryEventView, ProposalEventView, DivergenceView {
        String type();

        long atMillis();
    }

    /**
     * An immutable event of a received payment. {@code GET /wallets/{walletId}/received/{id}} returns the current
     * state.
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
            @Nullable String requestId,
            @Nullable String hold)
            implements WalletEvent {}

    /** An immutable event of a transfer. {@code GET /transfers/{id}} returns the current state. */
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
            @Nullable List<AssetViews.WalletOperationView> leftOut,
            @Nullable String symbol,
            @Nullable String asset,
            @Nullable String quantity,
            @Nullable String transactionId,
            @Nullable String reasonCode,
            @Nullable String reference,
            @Nullable Map<String, String> metadata,
            @Nullable String traceId)
            implements WalletEvent {}

    /** An entry that has become final, or that the ledger has lost. */
    public record EntryEventView(
            @Schema(examples = "4713") long sequence,
            @Schema(examples = "entry.final") String type,
            String network,
            @JsonUnwrapped EntryViews.EntryView entry)
            implements WalletEvent {
        @Override
        public long atMillis() {
            return entry.atMillis();
        }
    }

    /** A step of a proposal. {@code GET /wallets/{walletId}/proposals/{digest}} returns what it does. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ProposalEventView(
            @Schema(examples = "4714") long sequence,
            @Schema(examples = "proposal.signed") String type,
            String digest,
            String walletId,
            String network,
            String address,
            long nonce,
            String state,
            @Nullable String signer,
            @Nullable String transactionId,
            long atMillis)
            implements WalletEvent {}

    /** A disagreement between the chain and the wallet's database. */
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
