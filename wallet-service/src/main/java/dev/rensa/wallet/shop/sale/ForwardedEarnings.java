package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.IssuerAccounts;
import dev.rensa.wallet.shop.sale.RefundStore.Holding;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.UUID;

/** Gives promised points to the account to which a recovery has moved the card's points. Thread-safe. */
@Singleton
public final class ForwardedEarnings {

    private final EarningStore store;
    private final CardPositions positions;
    private final LedgerRefunds ledger;
    private final ForgottenSales forgotten;
    private final AssetOrders orders;
    private final IssuerAccounts issuers;

    public ForwardedEarnings(
            EarningStore store,
            CardPositions positions,
            LedgerRefunds ledger,
            ForgottenSales forgotten,
            AssetOrders orders,
            IssuerAccounts issuers) {
        this.store = store;
        this.positions = positions;
        this.ledger = ledger;
        this.forgotten = forgotten;
        this.orders = orders;
        this.issuers = issuers;
    }

    /** Returns whether it has ordered the points. */
    boolean give(Sale.Terms sale) {
        PublicKey present = positions.history(Holding.of(sale)).holding().account();
        if (present.equals(sale.holder())) {
            return false;
        }
        Account issuer = issuers.of(sale.asset());
        ledger.requireRead(sale.network(), issuer.key());
        // The writer would not recognise an issue to the former account.
        if (forgotten.haveGivenPoints(sale)) {
            return false;
        }
        List<AssetOperation> operations = ForwardedIssue.of(Earnings.issue(sale), present);
        String key = EarningKeys.forwarded(sale.id()) + UUID.randomUUID();
        PreparedTransfer prepared = orders.prepare(issuer, operations, sale.order(), key, Transition.WALLET);
        var _ = orders.order(prepared.withoutDeadline(), store.naming(List.of(sale.id())));
        return true;
    }
}
