package dev.rensa.wallet.shop.sale.totals;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.transfer.TransferId;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;

/**
 * What one sale and its refunds add to the totals of a till.
 *
 * @param hour in whose list the sale stands
 * @param byHour always has that hour
 */
public record SaleCount(String till, int hour, Map<Integer, DayTotals> byHour) {

    /** The hour of the figures that belong to no period. */
    public static final int ANY_HOUR = -1;

    public static final SaleCount NONE = new SaleCount("", ANY_HOUR, Map.of());

    /**
     * Counts a sale.
     *
     * @param times of the blocks of its final transfers. A step without one counts when it was recorded
     */
    static SaleCount of(Sale sale, AssetDefinition asset, Map<TransferId, Long> times) {
        Sale.Terms terms = sale.terms();
        Hours hours = new Hours(asset, times);
        Map<Integer, DayTotals> sums = new TreeMap<>();
        BiConsumer<Integer, DayTotals> add = (hour, figures) -> sums.merge(hour, figures, DayTotals::plus);
        ToIntFunction<SaleStep> hourOf = step -> hours.of(step, terms.day(), terms.atMillis());

        int listed = hourOf.applyAsInt(sale.outcome());
        boolean waits = sale.spending().isPending() || sale.earning().isPending();
        add.accept(listed, new DayTotals(sale.outcome().isFinal() ? 1 : 0, waits ? 1 : 0, 0, 0, 0, 0, 0));
        for (Sale.Part part : sale.parts()) {
            if (part.step().isFinal()) {
                add.accept(hourOf.applyAsInt(part.step()), new DayTotals(0, 0, part.units(), 0, 0, 0, 0));
            }
        }
        if (terms.earned() > 0 && sale.earning().isFinal()) {
            add.accept(hourOf.applyAsInt(sale.earning()), new DayTotals(0, 0, 0, terms.earned(), 0, 0, 0));
        }
        Set<String> counted = new HashSet<>();
        for (SaleRefund refund : sale.refunds()) {
            boolean counts = refund.step().isFinal() && !refund.isSettlement() && counted.add(refund.requestId());
            add.accept(hours.of(refund.step(), refund.day(), refund.atMillis()), figures(refund, counts ? 1 : 0));
        }
        for (SaleRefund request : sale.requests()) {
            if (request.step().isPending()) {
                int hour = hours.of(request.step(), request.day(), request.atMillis());
                add.accept(hour, new DayTotals(0, 1, 0, 0, 0, 0, 0));
            }
        }
        long owed = sale.owed();
        long promised = sale.result().isFinal() && sale.earning().isPending() ? terms.earned() : 0;
        if (owed != 0 || promised != 0) {
            add.accept(ANY_HOUR, new DayTotals(0, 0, 0, 0, 0, 0, 0, 0, owed, promised));
        }
        return new SaleCount(terms.till(), listed, sums);
    }

    private static DayTotals figures(SaleRefund refund, int requests) {
        return switch (refund.step().state()) {
            case FINAL ->
                new DayTotals(0, 0, 0, 0, requests, refund.refunded(), refund.takenBack(), refund.kept(), 0, 0);
            case PENDING, FAILED -> DayTotals.ZERO;
        };
    }

    DayTotals in(TillDay day) {
        return byHour.entrySet().stream()
                .filter(each -> day.hasTill(till) && (each.getKey() == ANY_HOUR || day.hasHour(each.getKey())))
                .map(Map.Entry::getValue)
                .reduce(DayTotals.ZERO, DayTotals::plus);
    }

    private record Hours(AssetDefinition asset, Map<TransferId, Long> times) {

        /** The recorded day is the ledger's, and the recorded time the wallet's. If they disagree, the day counts. */
        int of(SaleStep step, Day day, long atMillis) {
            Long mined = step.transfer() == null ? null : times.get(step.transfer());
            if (mined != null) {
                return TillDay.hourAt(asset, mined);
            }
            int first = day.number() * TillDay.HOURS;
            int last = first + TillDay.HOURS - 1;
            int recorded = TillDay.hourAt(asset, atMillis);
            // The clock of a test network can be days ahead. A waiting sale must still head its list.
            return recorded < first - 1 ? last : Math.clamp(recorded, first, last);
        }
    }
}
