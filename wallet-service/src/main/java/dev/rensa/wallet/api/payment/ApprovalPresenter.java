package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.address.Address;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Objects;

/** Shows approvals. */
@Singleton
final class ApprovalPresenter {

    /** The {@code kind} of an approval that has operations. */
    private static final String ASSETS = "assets";

    private final ApprovalBodies bodies;

    ApprovalPresenter(ApprovalBodies bodies) {
        this.bodies = bodies;
    }

    PaymentViews.ApprovalView view(Approval approval) {
        PaymentBodies.NewTransfer body = bodies.read(approval);
        ApprovalOperations awaiting = approval.operations();
        return new PaymentViews.ApprovalView(
                approval.id(),
                approval.network(),
                approval.wallet(),
                approval.state(),
                body,
                approval.requestedBy(),
                approval.createdAtMillis(),
                approval.decidedBy(),
                approval.decidedAtMillis(),
                approval.transferId(),
                approval.restored(),
                awaiting == null ? null : ASSETS,
                awaiting == null ? null : operations(awaiting, Objects.requireNonNull(body.recipient())),
                awaiting != null && awaiting.namesDeadline() ? awaiting.list().validUntilMillis() : null,
                approval.idempotencyKey());
    }

    /** The sender's stored address has the prefix of the approval's network, which may not be the present one. */
    private static List<AssetViews.WalletOperationView> operations(ApprovalOperations awaiting, String sender) {
        Address address = Address.parse(sender, sender.substring(0, sender.lastIndexOf('1')));
        return new OperationPresenter(address.prefix(), address.key(), address.key()).show(awaiting.list());
    }
}
