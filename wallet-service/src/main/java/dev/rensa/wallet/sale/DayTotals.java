package dev.rensa.wallet.sale;

/**
 * The figures for closing a till. Only what is final counts, and a refund counts on its own day.
 *
 * @param pending sales and refunds whose result is not known yet
 */
public record DayTotals(int sales, int pending, long spent, long earned, int refunds, long refunded, long takenBack) {

    public static final DayTotals ZERO = new DayTotals(0, 0, 0, 0, 0, 0, 0);

    /** Adds a sale without its refunds. */
    public DayTotals plus(Sale sale) {
        return new DayTotals(
                sales + (sale.outcome().isFinal() ? 1 : 0),
                pending + (sale.spending().isPending() || sale.earning().isPending() ? 1 : 0),
                sum(spent, sale.spending(), sale.terms().spent()),
                sum(earned, sale.earning(), sale.terms().earned()),
                refunds,
                refunded,
                takenBack);
    }

    public DayTotals plus(SaleRefund refund) {
        SaleStep step = refund.step();
        return new DayTotals(
                sales,
                pending + (step.isPending() ? 1 : 0),
                spent,
                earned,
                refunds + (step.isFinal() ? 1 : 0),
                sum(refunded, step, refund.refunded()),
                sum(takenBack, step, refund.takenBack()));
    }

    /** An administrator can spend and refund the same points until a sum passes 2⁶³ − 1. */
    private static long sum(long total, SaleStep step, long units) {
        return step.isFinal() ? total + Math.min(units, Long.MAX_VALUE - total) : total;
    }
}
