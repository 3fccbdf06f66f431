package dev.rensa.wallet.api.till;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.till.SaleViews.Figure;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.sale.DayTotals;
import dev.rensa.wallet.sale.Sale;
import dev.rensa.wallet.sale.SaleRefund;
import dev.rensa.wallet.sale.SaleStep;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/** Shows sales. */
@Singleton
final class SalePresenter {

    private final Presenter presenter;
    private final Assets assets;

    SalePresenter(Presenter presenter, Assets assets) {
        this.presenter = presenter;
        this.assets = assets;
    }

    SaleViews.SaleView sale(Sale sale, boolean repeated) {
        Sale.Terms terms = sale.terms();
        AssetDefinition asset = assets.definition(terms.asset());
        SaleStep outcome = sale.outcome();
        return new SaleViews.SaleView(
                terms.order(),
                presenter.address(terms.shop()),
                terms.till().isEmpty() ? null : terms.till(),
                terms.asset().toHex(),
                asset.symbol(),
                terms.day().toString(),
                terms.atMillis(),
                repeated,
                outcome.state().code(),
                code(outcome),
                detail(outcome),
                transfer(outcome),
                Figure.of(asset, terms.spent()),
                Figure.of(asset, terms.earned()),
                terms.earned() == 0 ? null : sale.earning().state().code(),
                code(sale.earning()),
                Figure.of(asset, sale.undone(SaleRefund::refunded)),
                Figure.of(asset, sale.undone(SaleRefund::takenBack)),
                sale.isUndone(),
                sale.refunds().stream().map(each -> refund(sale, each)).toList());
    }

    SaleViews.SaleRefundView refund(Sale sale, SaleRefund refund) {
        AssetDefinition asset = assets.definition(sale.terms().asset());
        SaleStep step = refund.step();
        return new SaleViews.SaleRefundView(
                refund.id(),
                step.state().code(),
                code(step),
                detail(step),
                refund.atMillis(),
                Figure.of(asset, refund.refunded()),
                Figure.of(asset, refund.takenBack()),
                Figure.of(asset, refund.kept()),
                transfer(step));
    }

    static SaleViews.SaleTotals totals(AssetDefinition asset, DayTotals totals) {
        return new SaleViews.SaleTotals(
                totals.sales(),
                totals.pending(),
                Figure.of(asset, totals.spent()),
                Figure.of(asset, totals.earned()),
                totals.refunds(),
                Figure.of(asset, totals.refunded()),
                Figure.of(asset, totals.takenBack()),
                Figure.of(asset, totals.spent() - totals.refunded()));
    }

    private static @Nullable String code(SaleStep step) {
        return step.reason() == null ? null : step.reason().code();
    }

    private static @Nullable String detail(SaleStep step) {
        return step.reason() == null ? null : step.reason().detail();
    }

    private static @Nullable String transfer(SaleStep step) {
        return step.transfer() == null ? null : step.transfer().value();
    }
}
