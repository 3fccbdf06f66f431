package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.api.asset.AssetViews;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Response bodies for transfers, payouts and approvals. Amounts are integers of mon, {@code coins} is the same as
 * decimal text, and times are milliseconds since 1970.
 */
public final class PaymentViews {

    private PaymentViews() {}

    /** A transfer. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TransferView(
            String id,
            String walletId,
            int account,
            String network,
            String sender,
            String recipient,
            long amount,
            String coins,
            long fee,
            @Nullable Long offeredFee,
            boolean cancelling,
            String memo,
            long validUntil,
            String kind,
            String state,
            boolean formerChain,
            @Nullable String idempotencyKey,
            @Nullable Long nonce,
            @Nullable String transactionId,
            @Nullable Long height,
            @Nullable String block,
            @Nullable Long confirmations,
            @Nullable String reasonCode,
            @Nullable String reason,
            long createdAtMillis,
            long updatedAtMillis,
            @Nullable List<EventView> history,
            @Nullable Long validUntilMillis,
            @Nullable Long expiresAtMillis,
            @Nullable List<AssetViews.WalletOperationView> operations,
            @Nullable List<AssetViews.WalletOperationView> leftOut,
            @Nullable Long blockAtMillis,
            @Nullable String symbol,
            @Nullable String asset,
            @Nullable String quantity,
            @Nullable String reference,
            @Nullable Map<String, String> metadata,
            @Nullable String traceId) {}

    /** A payout. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PayoutView(
            String id,
            String walletId,
            String network,
            String idempotencyKey,
            long createdAtMillis,
            int lines,
            long total,
            Map<String, Integer> states,
            boolean formerChain,
            @Nullable String asset,
            @Nullable String symbol,
            @Nullable String kind,
            @Nullable Long amount,
            @Nullable String quantity) {}

    /** A page of payouts, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PayoutList(
            List<PayoutView> payouts, @Nullable String next) {}

    /** A page of a payout's report, in the order of its lines. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PayoutPage(
            PayoutView payout,
            int from,
            List<TransferView> transfers,
            @Nullable Integer next) {}

    /** A line of a transfer's audit log. */
    record EventView(int version, long atMillis, String state, String actor, String cause) {}

    /** A page of transfers, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TransferPage(
            List<TransferView> transfers,
            @Nullable String next,
            @Nullable List<KeyedRequestView> requests,
            @Nullable Boolean mayBePaid) {}

    /** A request that has the wanted idempotency key, and that the list of transfers does not show. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record KeyedRequestView(
            String kind,
            String id,
            String state,
            boolean open,
            @Nullable String order,
            @Nullable String shop) {}

    /** What has become of the request with an idempotency key that its client gives up. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ClosedKeyView(
            boolean unpaid,
            @Nullable TransferView transfer,
            @Nullable ApprovalView approval,
            @Nullable PayoutView payout) {}

    /** A request for another person's approval of a transfer. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ApprovalView(
            String id,
            String network,
            String walletId,
            String state,
            PaymentBodies.NewTransfer transfer,
            String requestedBy,
            long createdAtMillis,
            @Nullable String decidedBy,
            @Nullable Long decidedAtMillis,
            @Nullable String transferId,
            boolean restored,
            @Nullable String kind,
            @Nullable List<AssetViews.WalletOperationView> operations,
            @Nullable Long validUntilMillis,
            @Nullable String idempotencyKey,
            String recipient,
            @Nullable String symbol,
            @Nullable String asset,
            @Nullable String quantity,
            @Nullable String reference,
            @Nullable Map<String, String> metadata,
            @Nullable String traceId) {}

    /** Approvals, newest first. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ApprovalList(
            List<ApprovalView> approvals, @Nullable String next) {}
}
