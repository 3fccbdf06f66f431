package dev.rensa.wallet.store.till;

import dev.rensa.service.database.Database;
import dev.rensa.wallet.sale.LimitKind;
import dev.rensa.wallet.sale.Sale;
import dev.rensa.wallet.sale.SaleRefund;
import dev.rensa.wallet.sale.SaleStore;
import java.util.List;
import java.util.stream.LongStream;

/** Adds up what no longer counts against a till's daily limit. */
final class FreedLimits {

    private static final String OF_TILL = " sale.shop = ? AND sale.till = ? AND sale.asset = ? AND sale.day = ?";
    private static final String FAILED = " IN ('failed', 'replaced', 'expired')";

    private FreedLimits() {}

    static long read(Database database, SaleStore.Tally tally) {
        boolean isCharge = tally.kind() == LimitKind.CHARGE;
        if (!isCharge && tally.kind() != LimitKind.EARN) {
            return 0;
        }
        List<Object> key = List.of(
                tally.seller().shop().toHex(),
                tally.seller().till(),
                tally.asset().toHex(),
                tally.day().number());
        List<SaleRefund> refunds = database.query(
                SaleRows.REFUNDS + " JOIN sale ON sale.id = sale_id AND sale.shop = sale_refund.shop"
                        + " AND sale.day = sale_refund.day WHERE" + OF_TILL,
                SaleRows::refund,
                key);
        List<Sale> failed = database.query(
                SaleRows.SALES + " WHERE" + OF_TILL + " AND (s.state" + FAILED + " OR e.state" + FAILED
                        + " OR earn_code IS NOT NULL OR sale.parts IS NOT NULL)",
                SaleRows::sale,
                key);
        return LongStream.concat(
                        refunds.stream()
                                .filter(each -> each.step().isFinal())
                                .mapToLong(each -> isCharge ? each.refunded() : each.takenBack()),
                        failed.stream().mapToLong(sale -> isCharge ? unspent(sale) : unearned(sale)))
                .sum();
    }

    private static long unspent(Sale sale) {
        return sale.terms().spent() - sale.taken();
    }

    private static long unearned(Sale sale) {
        return sale.earning().isFailed() ? sale.terms().earned() : 0;
    }
}
