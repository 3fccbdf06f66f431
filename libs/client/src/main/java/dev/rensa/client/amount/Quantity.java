package dev.rensa.client.amount;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * An exact amount of an asset, such as {@code 500 POINT}. The wallet refuses more decimals than the asset has.
 *
 * @param value the number as people write it; {@code 1.50} and {@code 1.5} are equal
 * @param asset the asset's symbol. A request may also name the asset by its id
 */
public record Quantity(BigDecimal value, String asset) implements Comparable<Quantity> {

    /** More digits than any amount has. The bound keeps an exponent from filling the memory. */
    private static final int MAX_DIGITS = 40;

    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?");

    /** Removes needless zeros. */
    public Quantity {
        if (asset.isBlank()) {
            throw new IllegalArgumentException("a quantity needs the symbol of its asset");
        }
        value = plain(value);
    }

    /** A whole number of an asset. */
    public static Quantity of(long value, String asset) {
        return new Quantity(BigDecimal.valueOf(value), asset);
    }

    /**
     * Reads a decimal number such as {@code 12.5}.
     *
     * @throws IllegalArgumentException if it is no such number
     */
    public static Quantity of(String value, String asset) {
        return new Quantity(decimal(value), asset);
    }

    /** An amount in the smallest unit of an asset with these decimals. */
    public static Quantity ofUnits(long units, int decimals, String asset) {
        return new Quantity(BigDecimal.valueOf(units, decimals), asset);
    }

    /** The sum. Another asset throws {@link IllegalArgumentException}. */
    public Quantity plus(Quantity other) {
        return new Quantity(value.add(valueOf(other)), asset);
    }

    /** The difference. Another asset throws {@link IllegalArgumentException}. */
    public Quantity minus(Quantity other) {
        return new Quantity(value.subtract(valueOf(other)), asset);
    }

    /** Compares the numbers. Another asset throws {@link IllegalArgumentException}. */
    @Override
    public int compareTo(Quantity other) {
        return value.compareTo(valueOf(other));
    }

    /** The number and the asset, such as {@code 500 POINT}. */
    @Override
    public String toString() {
        return value.toPlainString() + " " + asset;
    }

    private BigDecimal valueOf(Quantity other) {
        if (!asset.equals(other.asset)) {
            throw new IllegalArgumentException(this + " and " + other + " are different assets");
        }
        return other.value;
    }

    static BigDecimal decimal(String text) {
        if (!DECIMAL.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a number such as 120 or 1.5");
        }
        return new BigDecimal(text);
    }

    static BigDecimal plain(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        if (Math.abs((long) stripped.scale()) > MAX_DIGITS) {
            throw new IllegalArgumentException(number + " has more digits than any amount");
        }
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }
}
