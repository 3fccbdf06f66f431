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

    /**
     * A transfer.
     *
     * @param kind {@code payment}, {@code assets}, or {@code mend} for one that the wallet made to fill a missing nonce
     * @param state {@code requested}, {@code reserved}, {@code signed}, {@code submitted}, {@code mined},
     *     {@code final}, {@code failed}, {@code replaced} or {@code expired}
     * @param formerChain whether it ended on a chain that is gone because the network was reset: the current one holds
     *     nothing of it, whatever its state
     * @param offeredFee what its current transaction pays, from {@code signed} on; above {@code fee} when it was raised
     * @param cancelling whether a payment to its own account competes for its nonce
     * @param transactionId from {@code signed} on
     * @param confirmations blocks from the one that holds it to the tip, itself included; when mined or final
     * @param reasonCode why it ended or waits
     * @param history the audit log, when one transfer was asked for
     * @param validUntilMillis of assets: the latest ledger time at which it may be mined; 0 for always
     * @param expiresAtMillis of coins with the default deadline of a quorum network: when the wallet cancels it
     * @param operations of assets. Such a transfer has the amount 0, and its sender as the recipient
     * @param leftOut the lines of a payout that its transaction does not pay
     * @param blockAtMillis the time of its block, as in statements. Lists of transfers have it, and a single one that is
     *     read without a wait, once the books have read that block
     */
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
            @Nullable Long blockAtMillis) {}

    /**
     * A payout.
     *
     * @param lines how many transfers it is made of
     * @param total mon of all amounts and fees together
     * @param states how many of its transfers are in which state
     * @param formerChain whether the network was reset since: the current chain does not hold what {@code states} calls
     *     final
     * @param asset id of the asset that it pays; absent for coins
     * @param kind of an asset: {@code transfer} or {@code issue}
     * @param amount of an asset: the sum of all lines. {@code total} then has only the fees
     */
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

    /**
     * A page of payouts, newest first.
     *
     * @param next give it as {@code before} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PayoutList(
            List<PayoutView> payouts, @Nullable String next) {}

    /**
     * A page of a payout's report, in the order of its lines.
     *
     * @param from number of the first line here, counted from 0
     * @param next give it as {@code from} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PayoutPage(
            PayoutView payout,
            int from,
            List<TransferView> transfers,
            @Nullable Integer next) {}

    /** A line of a transfer's audit log. */
    record EventView(int version, long atMillis, String state, String actor, String cause) {}

    /**
     * A page of transfers, newest first.
     *
     * @param next give it as {@code before} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TransferPage(
            List<TransferView> transfers, @Nullable String next) {}

    /**
     * A request for another person's approval of a transfer.
     *
     * @param network block 0 of the network that it is to be paid on, in hexadecimal
     * @param state {@code awaiting-approval}, {@code approved} or {@code refused}
     * @param transfer what was asked for. For assets it has 0 coins, and only its account, fee and memo apply
     * @param transferId the transfer that it became
     * @param kind {@code assets} if it has operations; absent for coins
     * @param validUntilMillis the deadline of the operations, if the requester gave one
     */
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
            @Nullable Long validUntilMillis) {}

    /**
     * Approvals, newest first.
     *
     * @param next what {@code before} must be for the next page; absent on the last
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ApprovalList(
            List<ApprovalView> approvals, @Nullable String next) {}
}
