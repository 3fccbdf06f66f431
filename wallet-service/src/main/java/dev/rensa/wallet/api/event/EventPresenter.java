package dev.rensa.wallet.api.event;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.api.books.EntryPresenter;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.payment.PaymentFields;
import dev.rensa.wallet.api.payment.ReceivedPresenter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.EntryNotice;
import dev.rensa.wallet.transfer.Notice;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.ProposalNotice;
import dev.rensa.wallet.transfer.ReceivedNotice;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferNotice;
import jakarta.inject.Singleton;

/** Shows the entries of the event log. */
@Singleton
public final class EventPresenter {

    private final Presenter presenter;
    private final ReceivedPresenter received;
    private final EntryPresenter entries;

    public EventPresenter(Presenter presenter, ReceivedPresenter received, EntryPresenter entries) {
        this.entries = entries;
        this.presenter = presenter;
        this.received = received;
    }

    public EventViews.WalletEvent step(Notice notice) {
        return switch (notice) {
            case TransferNotice transfer -> step(transfer);
            case ReceivedNotice payment -> step(payment);
            case EntryNotice it ->
                new EventViews.EntryEventView(
                        it.sequence(), it.type().code(), it.network().toHex(), entries.of(it));
            case ProposalNotice proposal -> step(proposal);
            case DivergenceNotice divergence -> EventViews.DivergenceView.of(divergence);
        };
    }

    private EventViews.ReceivedStepView step(ReceivedNotice notice) {
        ReceivedPayment payment = notice.payment();
        PublicKey sender = payment.sender();
        return new EventViews.ReceivedStepView(
                notice.sequence(),
                notice.type().code(),
                payment.id().toHex(),
                payment.kind().code(),
                payment.wallet().value(),
                payment.account(),
                payment.network().toHex(),
                sender == null ? null : presenter.address(sender),
                presenter.address(payment.recipient()),
                payment.amount().mon(),
                payment.amount().toCoins(),
                payment.memo(),
                payment.version(),
                payment.state().code(),
                notice.atMillis(),
                payment.height(),
                payment.block().toHex(),
                payment.blockAtMillis(),
                ReceivedPresenter.transactionId(payment),
                received.operations(payment),
                payment.requestId(),
                ReceivedPresenter.hold(payment));
    }

    private EventViews.TransferStepView step(TransferNotice notice) {
        TransferEvent event = notice.event();

        OperationPresenter.Shown shown = notice.order() instanceof Order.Assets assets
                ? new OperationPresenter(presenter.prefix(), presenter.coinName(), notice.sender(), notice.sender())
                        .show(assets.operations(), assets.operations().plan(), notice.obstacles())
                : null;
        PaymentFields fields = PaymentFields.of(notice.order(), notice.sender(), shown, presenter);
        TransferNotice.Paid paid = notice.paid();
        RequestNote note = notice.note();
        return new EventViews.TransferStepView(
                notice.sequence(),
                notice.type().code(),
                event.transfer().value(),
                notice.wallet().value(),
                notice.account(),
                notice.network().toHex(),
                presenter.address(notice.sender()),
                fields.recipient(),
                fields.coins().mon(),
                fields.coins().toCoins(),
                (paid == null ? notice.order().fee() : paid.fee()).mon(),
                notice.order().memo(),
                notice.kind(),
                notice.idempotencyKey(),
                event.version(),
                event.state().code(),
                event.atMillis(),
                event.actor(),
                event.cause(),
                shown == null ? null : shown.operations(),
                shown == null ? null : shown.leftOut(),
                fields.symbol(),
                fields.asset(),
                fields.quantity(),
                paid == null ? null : paid.transaction().toHex(),
                notice.reasonCode(),
                note.reference(),
                note.metadataIfAny(),
                note.traceId());
    }

    private EventViews.ProposalEventView step(ProposalNotice notice) {
        ProposalNotice.Step step = notice.step();
        return new EventViews.ProposalEventView(
                notice.sequence(),
                step.type().code(),
                step.digest().toHex(),
                step.wallet().value(),
                step.network().toHex(),
                presenter.address(step.account()),
                step.nonce(),
                step.state(),
                step.signer() == null ? null : step.signer().toHex(),
                step.endedBy() == null ? null : step.endedBy().toHex(),
                step.atMillis());
    }
}
