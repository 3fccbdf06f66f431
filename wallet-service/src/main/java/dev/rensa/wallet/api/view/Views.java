package dev.rensa.wallet.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.Reconciliation;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Response bodies. Amounts are integers of mon, {@code coins} is the same as decimal text, and times are milliseconds
 * since 1970.
 */
public final class Views {

    private Views() {}

    /**
     * A wallet.
     *
     * @param reference the client's own unique name for it
     * @param watchOnly whether it shows balances and cannot pay
     * @param address of its first account
     * @param mnemonic shown once, when the wallet was made with a fresh one
     * @param balance sum over its accounts at the tip, when one wallet was asked for and a node answers
     * @param pendingBalance the same once everything that is pending has been mined
     * @param balanceProblem why there is no balance
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletView(
            String id,
            String label,
            @Nullable String reference,
            long createdAtMillis,
            boolean watchOnly,
            String address,
            @Nullable String mnemonic,
            @Nullable Long balance,
            @Nullable String coins,
            @Nullable Long pendingBalance,
            @Nullable String balanceProblem,
            List<WalletAccountView> accounts) {
        @Override
        public String toString() {
            return "WalletView[" + id + "]";
        }
    }

    /**
     * An account of a wallet.
     *
     * @param label display name
     * @param path BIP-32 path below the mnemonic, where there is one
     * @param publicKey x-only key in hexadecimal
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "AccountView")
    public record WalletAccountView(
            int index,
            @Nullable String label,
            String address,
            String publicKey,
            @Nullable String path,
            long createdAtMillis,
            @Nullable Long balance,
            @Nullable String coins,
            @Nullable Long pendingBalance,
            @Nullable Long nextNonce) {}

    /**
     * A page of wallets.
     *
     * @param next give it as {@code after} to get the next page; absent on the last page
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record WalletPage(
            List<WalletView> wallets, @Nullable String next) {}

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
            @Nullable List<AssetViews.WalletOperationView> leftOut) {}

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
     * The wallet at a glance.
     *
     * @param ready whether a transfer could be accepted now
     * @param openTransfers transfers that are not final yet
     * @param followedHeight height up to which the wallet has read the chain, absent before its first poll
     * @param access {@code loopback} as long as there is no API key and this machine alone is served, else {@code keys}
     * @param caller the client, as approvals and the audit log name it
     * @param reconciliation how far the wallet and the chain agree
     * @param rules the version of the network's rules; assets exist from 2 on
     * @param ledgerTimeMillis the ledger time at the last check of the nodes
     * @param limited present if the caller's key is limited to some wallets
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "StatusView")
    public record WalletStatusView(
            boolean ready,
            @Nullable NetworkView network,
            List<NodeHealthView> nodes,
            int openTransfers,
            @Nullable Long followedHeight,
            int confirmations,
            @Nullable String faucetAddress,
            String access,
            String caller,
            long timeMillis,
            @Nullable ReconciliationView reconciliation,
            @Nullable Integer rules,
            @Nullable Long ledgerTimeMillis,
            @Nullable Boolean limited) {}

    /**
     * How far the wallet and the chain agree.
     *
     * @param heldTransfers transfers of this replica that wait because an unknown transaction may pay them
     * @param missingBlocks blocks that the wallet has read and the best node lacks
     * @param lastDivergence the latest event {@code chain}, absent if there never was one
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record ReconciliationView(
            int heldTransfers, long missingBlocks, EventViews.@Nullable DivergenceView lastDivergence) {

        public static ReconciliationView of(Reconciliation state) {
            DivergenceNotice last = state.last();
            return new ReconciliationView(
                    state.heldTransfers(),
                    state.missingBlocks(),
                    last == null ? null : EventViews.DivergenceView.of(last));
        }
    }

    /** The network that the nodes belong to. */
    public record NetworkView(
            String name, String hash, String addressPrefix, String coinSymbol, boolean development, long minimumFee) {}

    /**
     * A node as the wallet sees it.
     *
     * @param usable whether requests go to it
     * @param state {@code in-use}, {@code lagging}, {@code other-branch}, {@code other-network}, {@code same-node} or
     *     {@code unreachable}
     * @param reason why no request goes to it
     * @param work cumulative work of its chain, a decimal number: what nodes are compared by
     * @param miner address that receives its mining rewards
     * @param seenAtMillis when it answered last
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "NodeView")
    public record NodeHealthView(
            String url,
            boolean usable,
            String state,
            @Nullable String reason,
            @Nullable String name,
            @Nullable Long height,
            @Nullable String tip,
            @Nullable String work,
            @Nullable String miner,
            @Nullable Long seenAtMillis) {}
}
