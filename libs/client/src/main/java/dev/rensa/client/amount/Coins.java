package dev.rensa.client.amount;

import java.math.BigDecimal;

/**
 * An exact amount of the network's coin. It is negative only as a change of a balance.
 *
 * @param mon the smallest unit; one coin is 100,000,000 mon
 */
public record Coins(long mon) implements Comparable<Coins> {

    /** No coins. */
    public static final Coins ZERO = new Coins(0);

    private static final int DECIMALS = 8;

    /** Whole coins. */
    public static Coins of(long coins) {
        return of(BigDecimal.valueOf(coins));
    }

    /**
     * Reads a decimal number such as {@code 1.5}.
     *
     * @throws IllegalArgumentException if it is no such number, has more than eight decimals or is too large
     */
    public static Coins of(String coins) {
        return of(Quantity.decimal(coins));
    }

    /**
     * Converts a number of coins without rounding.
     *
     * @throws IllegalArgumentException if it has more than eight decimals or is too large
     */
    public static Coins of(BigDecimal coins) {
        if (coins.stripTrailingZeros().scale() > DECIMALS) {
            throw new IllegalArgumentException("coins have at most 8 decimals, but " + coins + " has more");
        }
        try {
            return new Coins(coins.scaleByPowerOfTen(DECIMALS).longValueExact());
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(coins + " coins are more than a network can have", e);
        }
    }

    /** An amount in the smallest unit. */
    public static Coins ofMon(long mon) {
        return new Coins(mon);
    }

    /** The sum. An overflow throws {@link ArithmeticException}. */
    public Coins plus(Coins other) {
        return new Coins(Math.addExact(mon, other.mon));
    }

    /** The difference. An overflow throws {@link ArithmeticException}. */
    public Coins minus(Coins other) {
        return new Coins(Math.subtractExact(mon, other.mon));
    }

    /** The number of coins, without needless zeros. */
    public BigDecimal value() {
        return Quantity.plain(BigDecimal.valueOf(mon, DECIMALS));
    }

    @Override
    public int compareTo(Coins other) {
        return Long.compare(mon, other.mon);
    }

    /** The number of coins, such as {@code 1.5}. */
    @Override
    public String toString() {
        return value().toPlainString();
    }
}
