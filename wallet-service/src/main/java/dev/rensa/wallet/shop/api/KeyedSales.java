package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.payment.PaymentViews;
import dev.rensa.wallet.api.payment.TillRequests;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.shop.sale.SaleStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds sales and refunds for the search by idempotency key. */
@Singleton
final class KeyedSales implements TillRequests {
    private final SaleStore sales;
    private final WalletStore wallets;
    private final TransferStore transfers;
    private final Presenter presenter;

    KeyedSales(SaleStore sales, WalletStore wallets, TransferStore transfers, Presenter presenter) {
        this.sales = sales;
        this.wallets = wallets;
        this.transfers = transfers;
        this.presenter = presenter;
    }

    @Override
    public List<PaymentViews.KeyedRequestView> withKey(BlockHash network, List<String> among, String key) {
        List<PaymentViews.KeyedRequestView> found = new ArrayList<>();
        for (Sale sale : sales.withOrder(network, key)) {
            if (concerns(sale, sale.earning(), among)) {
                found.add(view("sale", sale.terms().id(), sale.result(), sale));
            }
        }
        for (Sale sale : sales.withRefundKey(network, key)) {
            sale.refundWithKey(key)
                    .filter(refund -> concerns(sale, refund.step(), among))
                    .ifPresent(refund -> found.add(view("refund", refund.id(), refund.step(), sale)));
        }
        sales.undoneWithKey(key)
                .forEach((id, shown) -> sales.find(id)
                        .filter(sale -> sale.terms().network().equals(network)
                                && sale.refundWithKey(key).isEmpty())
                        .ifPresent(sale -> (sale.cancelled() ? Optional.of(sale.cancellation()) : sale.refund(shown))
                                .filter(refund -> concerns(sale, refund.step(), among))
                                .ifPresent(refund -> found.add(view("refund", refund.id(), refund.step(), sale)))));
        return found;
    }

    /** Lets the search find a request to undo a sale, unless the refund of its answer has its key already. */
    void noteUndoing(Sale sale, @Nullable String key, String refund) {
        if (key != null && sale.refundWithKey(key).isEmpty()) {
            sales.noteUndoKey(sale.terms().id(), key, refund);
        }
    }

    private boolean concerns(Sale sale, SaleStep ofIssuer, List<String> among) {
        return among.isEmpty()
                || Stream.of(
                                Optional.of(sale.terms().wallet()),
                                wallets.holderOf(sale.terms().shop()),
                                Optional.ofNullable(ofIssuer.transfer())
                                        .flatMap(transfers::find)
                                        .map(Transfer::wallet))
                        .flatMap(Optional::stream)
                        .anyMatch(wallet -> among.contains(wallet.value()));
    }

    private PaymentViews.KeyedRequestView view(String kind, String id, SaleStep step, Sale sale) {
        return new PaymentViews.KeyedRequestView(
                kind,
                id,
                step.state().code(),
                step.isPending(),
                sale.terms().order(),
                presenter.address(sale.terms().shop()));
    }
}
