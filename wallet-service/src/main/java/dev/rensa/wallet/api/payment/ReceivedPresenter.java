package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.received.HoldIncome;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import jakarta.inject.Singleton;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows received payments. */
@Singleton
public final class ReceivedPresenter {

    private final Presenter presenter;

    public ReceivedPresenter(Presenter presenter) {
        this.presenter = presenter;
    }

    public ReceivedViews.ReceivedView received(ReceivedPayment payment) {
        return view(payment, payment);
    }

    /** A price has one id for its coins and for its operations, so the answer for that id has both. */
    ReceivedViews.ReceivedView byId(ReceivedPayment payment) {
        return view(payment, payment.asCoins());
    }

    private ReceivedViews.ReceivedView view(ReceivedPayment payment, ReceivedPayment coins) {
        PublicKey sender = payment.sender();
        boolean isReward = payment.kind() == ReceivedPayment.Kind.REWARD;
        return new ReceivedViews.ReceivedView(
                payment.id().toHex(),
                payment.kind().code(),
                payment.wallet().value(),
                payment.account(),
                payment.network().toHex(),
                presenter.address(payment.recipient()),
                sender == null ? null : presenter.address(sender),
                coins.amount().mon(),
                coins.amount().toCoins(),
                payment.memo(),
                payment.state().code(),
                payment.isOfFormerChain(),
                payment.height(),
                payment.block().toHex(),
                isReward ? null : payment.position(),
                payment.state() == ReceivedState.ORPHANED
                        ? null
                        : presenter.confirmations(payment.network(), payment.height()),
                payment.blockAtMillis(),
                transactionId(payment),
                operations(payment),
                payment.requestId(),
                hold(coins));
    }

    public @Nullable List<AssetViews.WalletOperationView> operations(ReceivedPayment payment) {
        ReceivedAssets assets = payment.assets();
        PublicKey sender = payment.sender();
        return assets == null || sender == null
                ? null
                : new OperationPresenter(presenter.prefix(), presenter.coinName(), sender, payment.recipient())
                        .show(assets.operations(), assets::definition);
    }

    public static @Nullable String transactionId(ReceivedPayment payment) {
        TransactionId id = payment.transaction();
        return id == null ? null : id.toHex();
    }

    /** Operations name their holds themselves. */
    public static @Nullable String hold(ReceivedPayment payment) {
        HoldIncome from = payment.fromHold();
        return from == null || payment.hasPrice() ? null : from.hold().toHex();
    }
}
