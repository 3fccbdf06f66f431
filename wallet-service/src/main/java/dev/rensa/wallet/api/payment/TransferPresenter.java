package dev.rensa.wallet.api.payment;

import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows transfers. */
@Singleton
public final class TransferPresenter {

    private static final String MISSING =
            "the nodes lack its block now. If the ledger has lost it, the wallet pays it again";

    private final Presenter presenter;

    private final Delays delays;

    public TransferPresenter(Presenter presenter, Delays delays) {
        this.presenter = presenter;
        this.delays = delays;
    }

    /** The transfer in its current state. */
    public PaymentViews.TransferView transfer(Transfer transfer, @Nullable List<TransferEvent> history) {
        return transfer(transfer, history, null);
    }

    /** The same with the time of its block. */
    PaymentViews.TransferView transfer(
            Transfer transfer, @Nullable List<TransferEvent> history, @Nullable Long blockAtMillis) {
        return view(
                transfer,
                outcome(transfer, reason(transfer)),
                history == null
                        ? null
                        : history.stream().map(TransferPresenter::event).toList(),
                blockAtMillis);
    }

    /** The transfer as it was accepted. A repeated request always gets this response. */
    public PaymentViews.TransferView accepted(Transfer transfer) {
        Transfer requested = transfer.asRequested();
        return view(requested, outcome(requested, null), null, null);
    }

    /** Why a transfer waits now, or has ended. */
    Transfer.@Nullable Reason reason(Transfer transfer) {
        if (!transfer.isOfFormerChain() && presenter.isMissing(transfer.height())) {
            return new Transfer.Reason(Transfer.RECONCILING, MISSING);
        }
        Transfer.Reason own = transfer.status().reason();
        return own == null && transfer.state().isOpen() && transfer.minedIn() == null
                ? delays.of(transfer).orElse(null)
                : own;
    }

    private Outcome outcome(Transfer transfer, Transfer.@Nullable Reason reason) {
        return new Outcome(
                transfer.state(),
                reason == null ? null : reason.code(),
                reason == null ? null : reason.detail(),
                transfer.order().memo(),
                operations(transfer));
    }

    /** What differs between a transfer of assets and one line of it. */
    record Outcome(
            TransferState state,
            @Nullable String reasonCode,
            @Nullable String reason,
            String memo,
            OperationPresenter.@Nullable Shown shown) {}

    OperationPresenter.@Nullable Shown operations(Transfer transfer) {
        return transfer.order() instanceof Order.Assets assets
                ? new OperationPresenter(presenter.prefix(), presenter.coinName(), transfer.sender(), transfer.sender())
                        .show(
                                assets.operations(),
                                transfer.paidOperations(),
                                transfer.signing().obstacles())
                : null;
    }

    PaymentViews.TransferView view(
            Transfer transfer,
            Outcome outcome,
            @Nullable List<PaymentViews.EventView> history,
            @Nullable Long blockAtMillis) {
        OperationPresenter.Shown shown = outcome.shown();
        PaymentFields fields = PaymentFields.of(transfer.order(), transfer.sender(), shown, presenter);
        RequestNote note = transfer.request().note();
        Long expiresAtMillis =
                transfer.order() instanceof Order.Coins coins && coins.expiresAtMillis() != Order.Coins.NO_EXPIRY
                        ? coins.expiresAtMillis()
                        : null;
        return new PaymentViews.TransferView(
                transfer.id().value(),
                transfer.wallet().value(),
                transfer.payer().account(),
                transfer.network().toHex(),
                presenter.address(transfer.sender()),
                fields.recipient(),
                fields.coins().mon(),
                fields.coins().toCoins(),
                transfer.order().fee().mon(),
                transfer.transaction() == null
                        ? null
                        : transfer.transaction().fee().mon(),
                transfer.isBeingCancelled(),
                outcome.memo(),
                transfer.order() instanceof Order.Coins coins ? coins.validUntil() : 0,
                transfer.request().kind(),
                outcome.state().code(),
                transfer.isOfFormerChain(),
                transfer.request().idempotencyKey(),
                transfer.nonce(),
                transfer.transaction() == null
                        ? null
                        : transfer.transaction().id().toHex(),
                transfer.height(),
                transfer.block() == null ? null : transfer.block().toHex(),
                transfer.isOfFormerChain() ? null : presenter.confirmations(transfer.network(), transfer.height()),
                outcome.reasonCode(),
                outcome.reason(),
                transfer.request().createdAtMillis(),
                transfer.status().updatedAtMillis(),
                history,
                transfer.order() instanceof Order.Assets assets
                        ? Long.valueOf(assets.operations().validUntilMillis())
                        : expiresAtMillis,
                expiresAtMillis,
                shown == null ? null : shown.operations(),
                shown == null ? null : shown.leftOut(),
                blockAtMillis,
                fields.symbol(),
                fields.asset(),
                fields.quantity(),
                note.reference(),
                note.metadataIfAny(),
                note.traceId());
    }

    private static PaymentViews.EventView event(TransferEvent event) {
        return new PaymentViews.EventView(
                event.version(), event.atMillis(), event.state().code(), event.actor(), event.cause());
    }
}
