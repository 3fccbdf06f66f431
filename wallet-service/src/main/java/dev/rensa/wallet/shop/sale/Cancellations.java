package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.payment.TransferEditor;
import dev.rensa.wallet.shop.order.AssetOrders;
import dev.rensa.wallet.shop.order.BackgroundOrders;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;
import java.util.stream.Stream;

/** Ends sales that wait, and returns what cancelled or partly paid sales have taken. Thread-safe. */
@Singleton
public final class Cancellations {

    private final SaleStore store;
    private final TransferStore transfers;
    private final TransferEditor editor;
    private final TillRefunds refunds;
    private final AssetOrders orders;
    private final Assets assets;
    private final Clock clock;

    public Cancellations(
            SaleStore store,
            TransferStore transfers,
            TransferEditor editor,
            TillRefunds refunds,
            AssetOrders orders,
            Assets assets,
            Clock clock) {
        this.store = store;
        this.transfers = transfers;
        this.editor = editor;
        this.refunds = refunds;
        this.orders = orders;
        this.assets = assets;
        this.clock = clock;
    }

    /**
     * Cancels a sale. This also works with a locked vault, and without nodes if this process has sold the asset.
     *
     * @return empty if the sale does not wait, or if this service could not return what it takes
     */
    public Optional<Sale> cancel(Seller seller, Sale sale) {
        if (!sale.isAbandoned() && !sale.isWaiting()) {
            return Optional.empty();
        }
        if (!sale.cancelled() && !canReturn(sale.terms().asset())) {
            if (sale.outcome().isPending()) {
                stopTransfers(sale, seller.actor());
            }
            return Optional.empty();
        }
        if (sale.result().isFinal()) {
            countAsRefund(seller, sale);
        }
        store.cancel(sale.terms().id(), seller.actor(), clock.millis());
        Sale cancelled = store.find(sale.terms().id()).orElseThrow();
        stopTransfers(cancelled, seller.actor());
        return Optional.of(cancelled);
    }

    private boolean canReturn(AssetId asset) {
        try {
            return orders.canRefund(asset);
        } catch (NodeUnavailableException e) {
            return orders.couldRefund(asset);
        }
    }

    /** A paid sale can wait for its points for days. The wallet returns it later, and has no limits itself. */
    private void countAsRefund(Seller seller, Sale paid) {
        AssetDefinition asset = assets.definition(paid.terms().asset());
        new DailyLimits(store, seller, asset, today(asset))
                .ofRefund(paid.terms(), paid.spentLeft(), 0)
                .count();
    }

    private Day today(AssetDefinition asset) {
        try {
            return assets.today(asset.id());
        } catch (NodeUnavailableException e) {
            return asset.dayAt(clock.millis());
        }
    }

    /** Takes the next step for an abandoned sale. Returns why its refund is refused, if it is. */
    Optional<Transfer.Reason> advance(Sale sale) {
        if (sale.isPending()) {
            // The job can reach a cancelled sale before the cancelling request does, or after that request has failed.
            stopTransfers(sale, sale.cancelledBy().orElse(Transition.WALLET));
            return Optional.empty();
        }
        String id = sale.terms().id();
        Seller wallet = Seller.administrator(sale.terms().shop(), Transition.WALLET);
        return BackgroundOrders.refusal(
                "the return of sale " + id, () -> refunds.refund(wallet, id, TillRefunds.Part.WHOLE, null));
    }

    /** A transfer that is not stopped expires, or is paid and then refunded. A shared one must pay the other sales. */
    private void stopTransfers(Sale sale, String actor) {
        Stream.concat(sale.parts().reversed().stream().map(Sale.Part::step), Stream.of(sale.earning()))
                .filter(SaleStep::isPending)
                .flatMap(step -> Optional.ofNullable(step.transfer()).flatMap(transfers::find).stream())
                .filter(transfer -> !EarningKeys.isShared(transfer))
                // Refunds may name a transfer that the chain has lost, so that one is paid again first.
                .filter(transfer -> !transfer.isBeingCancelled() && !transfers.wasFinal(transfer.id()))
                .forEach(transfer -> {
                    var _ = BackgroundOrders.refusal(
                            "the cancellation of " + transfer.id(), () -> editor.cancelPromptly(transfer, actor));
                });
    }
}
