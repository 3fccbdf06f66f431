package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.transfer.Order;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who gets what, in the same fields for coins and assets. Responses, approvals and events have them.
 *
 * @param recipient the sender itself, unless the transfer is one payment
 * @param symbol of the coin or of the asset; null unless the transfer is one payment. A hold pays nothing yet
 * @param asset its id; null for coins
 * @param coins zero for assets, so that a program which knows only coins cannot take points for coins
 */
public record PaymentFields(
        String recipient,
        @Nullable String symbol,
        @Nullable String asset,
        @Nullable String quantity,
        Amount coins) {
    /** The operations that give an amount to their recipient. */
    private static final Set<String> PAYING = Set.of(
            OperationKind.TRANSFER.code(),
            OperationKind.ISSUE.code(),
            OperationKind.REDEEM.code(),
            OperationKind.REFUND.code());

    /** Takes the operations as they are shown; null for coins. */
    public static PaymentFields of(
            Order order, PublicKey sender, OperationPresenter.@Nullable Shown shown, Presenter presenter) {
        return order instanceof Order.Coins coins
                ? ofCoins(presenter.address(coins.recipient()), coins.amount(), presenter)
                : ofOperations(presenter.address(sender), shown == null ? List.of() : shown.operations());
    }

    static PaymentFields ofCoins(String recipient, Amount amount, Presenter presenter) {
        return new PaymentFields(recipient, presenter.coinName(), null, amount.toCoins(), amount);
    }

    static PaymentFields ofOperations(String sender, List<AssetViews.WalletOperationView> operations) {
        if (operations.size() == 1) {
            AssetViews.WalletOperationView only = operations.getFirst();
            if (PAYING.contains(only.kind()) && only.recipient() != null) {
                return new PaymentFields(only.recipient(), only.symbol(), only.asset(), only.quantity(), Amount.ZERO);
            }
        }
        return new PaymentFields(sender, null, null, null, Amount.ZERO);
    }
}
