package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.shop.api.SaleViews.Figure;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.shop.sale.Sales;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.shop.sale.totals.TillJournal;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows sales. */
@Singleton
final class SalePresenter {

    private final Presenter presenter;
    private final Assets assets;
    private final TillJournal journal;
    private final Sales sales;

    SalePresenter(Presenter presenter, TillJournal journal, Assets assets, Sales sales) {
        this.presenter = presenter;
        this.assets = assets;
        this.journal = journal;
        this.sales = sales;
    }

    SaleViews.SalePage page(TillDay day, @Nullable Sale before, int limit) {
        boolean recovering = sales.isRecovering();
        TillJournal.DayPage page = journal.read(day, before, limit);
        Set<String> awaiting =
                sales.awaitingRefunds(page.sales().stream().map(it -> it.sale()).toList());
        List<SaleViews.SaleView> views = page.sales().stream()
                .map(it -> sale(
                        it.sale(),
                        it.day(),
                        false,
                        false,
                        recovering || awaiting.contains(it.sale().terms().id())))
                .toList();
        return new SaleViews.SalePage(
                day.day().toString(),
                day.begins(),
                day.fromMillis(),
                day.untilMillis(),
                day.asset().id().toHex(),
                day.asset().symbol(),
                totals(day.asset(), page.totals()),
                views,
                views.size() < limit ? null : views.getLast().order(),
                recovering ? true : null);
    }

    SaleViews.SaleView sale(Sale sale, boolean repeated) {
        return sale(sale, repeated, false);
    }

    SaleViews.SaleView sale(Sale sale, boolean repeated, boolean earlierDay) {
        return sale(sale, journal.dayOf(sale), repeated, earlierDay, false);
    }

    SaleViews.SaleView lookedUp(Sale sale, boolean recovering) {
        return sale(sale, journal.dayOf(sale), false, false, recovering);
    }

    private SaleViews.SaleView sale(Sale sale, Day day, boolean repeated, boolean earlierDay, boolean recovering) {
        Sale.Terms terms = sale.terms();
        AssetDefinition asset = assets.definition(terms.asset());
        SaleStep outcome = sale.cancelled() ? sale.result() : withStandstill(sale.result());
        List<SaleRefund> refunds = sale.cancelled() ? List.of(sale.cancellation()) : sale.requests();
        return new SaleViews.SaleView(
                terms.order(),
                presenter.address(terms.shop()),
                terms.till().isEmpty() ? null : terms.till(),
                terms.asset().toHex(),
                asset.symbol(),
                day.toString(),
                terms.atMillis(),
                repeated,
                earlierDay,
                sale.cancelled(),
                outcome.state().code(),
                code(outcome),
                detail(outcome),
                transfer(outcome),
                Figure.of(asset, terms.spent()),
                Figure.of(asset, terms.earned()),
                terms.earned() == 0 ? null : sale.earning().state().code(),
                code(withStandstill(sale.earning())),
                Figure.of(asset, sale.undone(SaleRefund::refunded)),
                Figure.of(asset, sale.undone(SaleRefund::takenBack)),
                Figure.of(asset, sale.owed()),
                sale.isUndone(),
                recovering ? true : null,
                refunds.stream().map(each -> refund(sale, each)).toList());
    }

    SaleViews.SaleRefundView refund(Sale sale, SaleRefund refund) {
        AssetDefinition asset = assets.definition(sale.terms().asset());
        SaleStep step = withStandstill(refund.step());
        PublicKey recipient = refund.origin().paidTo();
        return new SaleViews.SaleRefundView(
                refund.id(),
                step.state().code(),
                code(step),
                detail(step),
                refund.atMillis(),
                Figure.of(asset, refund.refunded()),
                Figure.of(asset, refund.takenBack()),
                Figure.of(asset, Math.max(0, refund.kept())),
                Figure.of(asset, Math.max(0, refund.owed())),
                Figure.of(asset, refund.effect().settled()),
                Figure.of(asset, refund.expired()),
                recipient == null ? null : presenter.address(recipient),
                transfer(step));
    }

    private static SaleViews.SaleTotals totals(AssetDefinition asset, DayTotals totals) {
        return new SaleViews.SaleTotals(
                totals.sales(),
                totals.pending(),
                Figure.of(asset, totals.spent()),
                Figure.of(asset, totals.earned()),
                totals.refunds(),
                Figure.of(asset, totals.refunded()),
                Figure.of(asset, totals.takenBack()),
                Figure.of(asset, totals.spent() - totals.refunded()),
                Figure.of(asset, totals.kept()),
                Figure.of(asset, totals.owed()),
                Figure.of(asset, totals.promised()));
    }

    private SaleStep withStandstill(SaleStep step) {
        return step.isPending()
                ? sales.standstill()
                        .map(reason -> new SaleStep(step.state(), step.transfer(), reason))
                        .orElse(step)
                : step;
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
