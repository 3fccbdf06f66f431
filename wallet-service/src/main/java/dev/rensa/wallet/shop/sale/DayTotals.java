package dev.rensa.wallet.shop.sale;

/**
 * The figures for closing a till. Only what is final counts, at the time of its block.
 *
 * @param pending sales and refunds whose result is not known yet
 * @param kept earned points that refunds could not take back, less the debts that were settled
 * @param owed what cards still owe, from sales of any day
 * @param promised points that paid sales of any day have not given yet
 */
public record DayTotals(
        int sales,
        int pending,
        long spent,
        long earned,
        int refunds,
        long refunded,
        long takenBack,
        long kept,
        long owed,
        long promised) {

    public static final DayTotals ZERO = new DayTotals(0, 0, 0, 0, 0, 0, 0);

    /** Figures in which nothing is kept, owed or promised. */
    public DayTotals(int sales, int pending, long spent, long earned, int refunds, long refunded, long takenBack) {
        this(sales, pending, spent, earned, refunds, refunded, takenBack, 0, 0, 0);
    }

    public DayTotals plus(DayTotals other) {
        return new DayTotals(
                sales + other.sales,
                pending + other.pending,
                sum(spent, other.spent),
                sum(earned, other.earned),
                refunds + other.refunds,
                sum(refunded, other.refunded),
                sum(takenBack, other.takenBack),
                sum(kept, other.kept),
                sum(owed, other.owed),
                sum(promised, other.promised));
    }

    public DayTotals negated() {
        return new DayTotals(
                -sales, -pending, -spent, -earned, -refunds, -refunded, -takenBack, -kept, -owed, -promised);
    }

    /** An administrator can spend and refund the same points until a sum passes 2⁶³ − 1. */
    private static long sum(long total, long units) {
        return units > 0 && total > Long.MAX_VALUE - units ? Long.MAX_VALUE : total + units;
    }
}
