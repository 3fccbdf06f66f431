package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.address.Address;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.ApprovalOperations;
import dev.rensa.wallet.transfer.RequestNote;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Objects;

/** Shows approvals. */
@Singleton
public final class ApprovalPresenter {

    /** The {@code kind} of an approval that has operations. */
    private static final String ASSETS = "assets";

    private final ApprovalBodies bodies;

    private final Presenter presenter;

    ApprovalPresenter(ApprovalBodies bodies, Presenter presenter) {
        this.bodies = bodies;
        this.presenter = presenter;
    }

    public PaymentViews.ApprovalView view(Approval approval) {
        PaymentBodies.NewTransfer body = bodies.read(approval);
        ApprovalOperations awaiting = approval.operations();
        String address = Objects.requireNonNull(body.recipient()).strip();
        List<AssetViews.WalletOperationView> operations = awaiting == null ? null : operations(awaiting, address);
        PaymentFields fields = operations == null
                ? PaymentFields.ofCoins(address, RequestReader.amount(body.amount(), body.coins()), presenter)
                : PaymentFields.ofOperations(address, operations);
        RequestNote note = approval.note();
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
                operations,
                awaiting != null && awaiting.namesDeadline()
                        ? Long.valueOf(awaiting.list().validUntilMillis())
                        : approval.coinsValidUntilMillis(),
                approval.idempotencyKey(),
                fields.recipient(),
                fields.symbol(),
                fields.asset(),
                fields.quantity(),
                note.reference(),
                note.metadataIfAny(),
                note.traceId());
    }

    /** The sender's stored address has the prefix of the approval's network, which may not be the present one. */
    private List<AssetViews.WalletOperationView> operations(ApprovalOperations awaiting, String sender) {
        Address address = Address.parse(sender, sender.substring(0, sender.lastIndexOf('1')));
        return new OperationPresenter(address.prefix(), presenter.coinName(), address.key(), address.key())
                .show(awaiting.list());
    }
}
