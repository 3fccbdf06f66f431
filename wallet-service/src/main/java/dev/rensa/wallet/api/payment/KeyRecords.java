package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.api.payment.PaymentViews.ClosedKeyView;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Shows what an idempotency key of a wallet has made, whatever its request was. */
@Singleton
final class KeyRecords {

    private final ApprovalStore approvals;
    private final Approvals decisions;
    private final TransferStore transfers;
    private final PayoutStore payouts;
    private final ApprovalPresenter approvalViews;
    private final TransferPresenter transferViews;
    private final PayoutPresenter payoutViews;

    KeyRecords(
            ApprovalStore approvals,
            Approvals decisions,
            TransferStore transfers,
            PayoutStore payouts,
            ApprovalPresenter approvalViews,
            TransferPresenter transferViews,
            PayoutPresenter payoutViews) {
        this.approvals = approvals;
        this.decisions = decisions;
        this.transfers = transfers;
        this.payouts = payouts;
        this.approvalViews = approvalViews;
        this.transferViews = transferViews;
        this.payoutViews = payoutViews;
    }

    /** An approver may have passed the check of the age just in time, and not have committed yet. */
    void endExpiredApproval(BlockHash network, Wallet wallet, String key) {
        approvals
                .findByIdempotencyKey(network.toHex(), wallet.id().value(), key)
                .filter(approval -> approval.state().equals(Approval.APPROVED) && !decisions.isOpen(approval))
                .ifPresent(decisions::endUnpaid);
    }

    /** An approval that has ended unpaid is no record, because the database may have lost its consent and its payment. */
    Optional<ClosedKeyView> find(BlockHash network, Wallet wallet, String key) {
        // The approval is read first, because it can become a transfer meanwhile.
        Optional<Approval> approval = approvals
                .findByIdempotencyKey(network.toHex(), wallet.id().value(), key)
                .filter(decisions::isOpen);
        PaymentViews.TransferView transfer =
                transfers.findByIdempotencyKeys(network, wallet.id(), List.of(key)).stream()
                        .findFirst()
                        .map(it -> transferViews.transfer(it, null))
                        .orElse(null);
        PaymentViews.PayoutView payout = payouts.findByIdempotencyKey(network, wallet.id(), key)
                .map(payoutViews::view)
                .orElse(null);
        if (approval.isEmpty() && transfer == null && payout == null) {
            return Optional.empty();
        }
        return Optional.of(new ClosedKeyView(
                false,
                transfer,
                transfer == null ? approval.map(approvalViews::view).orElse(null) : null,
                payout));
    }
}
