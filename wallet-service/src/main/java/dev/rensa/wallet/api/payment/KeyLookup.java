package dev.rensa.wallet.api.payment;

import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.transfer.Order;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Stream;

/** Finds the requests with an idempotency key that a list of transfers does not show. */
@Singleton
final class KeyLookup {
    /** Each wallet can use a key once, and a payout has many transfers. */
    private static final int MAX_RESULTS = 100;

    private final Approvals approvals;
    private final TillRequests tills;
    private final PaymentLists lists;

    KeyLookup(Approvals approvals, TillRequests tills, PaymentLists lists) {
        this.approvals = approvals;
        this.tills = tills;
        this.lists = lists;
    }

    /** Call it before reading the transfers. An approval that becomes a transfer meanwhile then appears at least once. */
    List<PaymentViews.KeyedRequestView> withoutTransfers(PaymentFilter filter, String key) {
        Stream<PaymentViews.KeyedRequestView> undecided =
                approvals.withKey(key, null, filter.wallets(), AssetChoice.EVERYTHING, null, MAX_RESULTS).stream()
                        .filter(each -> each.transferId() == null
                                && each.network().equals(filter.network().toHex()))
                        .map(each -> new PaymentViews.KeyedRequestView(
                                "approval", each.id(), each.state(), approvals.isOpen(each), null, null));
        return Stream.concat(undecided, tills.withKey(filter.network(), filter.wallets(), key).stream())
                .toList();
    }

    /** The transfers of assets, which a list omits unless it is asked for them. */
    List<PaymentViews.KeyedRequestView> ofAssets(PaymentFilter filter, String key) {
        if (filter.assets().withAssets()) {
            return List.of();
        }
        PaymentFilter any = new PaymentFilter(
                filter.network(), filter.wallets(), AssetChoice.EVERYTHING, null, null, null, BookPeriod.ALWAYS);
        return lists.transfers(any, key, true, null, MAX_RESULTS).stream()
                .filter(each -> each.order() instanceof Order.Assets it && !it.spendsCoins())
                .map(each -> new PaymentViews.KeyedRequestView(
                        "transfer",
                        each.id().value(),
                        each.state().code(),
                        each.state().isOpen(),
                        null,
                        null))
                .toList();
    }
}
