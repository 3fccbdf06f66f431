package dev.rensa.node.setup;

import dev.rensa.protocol.money.Amount;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/** Reads a number of coins from the command line. A genesis never changes, so a number with two meanings is refused. */
final class CoinOption {

    /** The most that an amount can be. */
    static final String MAX_COINS = "92233720368.54775807";

    private static final Pattern NUMBER = Pattern.compile("\\+?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]{1,2})?");

    /** One separator followed by three digits means thousands or decimals, depending on the country. */
    private static final Pattern EITHER = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}");

    private CoinOption() {}

    /**
     * The amount.
     *
     * @throws SetupException if the text is no amount, or could be two
     */
    static Amount read(String option, String text) {
        if (EITHER.matcher(text).matches()) {
            throw new SetupException(option + " " + text + " is ambiguous: write " + text.replaceAll("[.,]", "")
                    + " for thousands, or " + text.replace(',', '.') + "0 for decimals.");
        }
        if (!NUMBER.matcher(text).matches()) {
            throw new SetupException(option + " must be a number of coins such as 1000000 or 2.5.");
        }
        BigDecimal coins = new BigDecimal(text);
        if (coins.compareTo(new BigDecimal(MAX_COINS)) > 0) {
            throw new SetupException(option + " must be at most " + MAX_COINS + " coins.");
        }
        if (coins.stripTrailingZeros().scale() > Amount.COIN_DECIMALS) {
            throw new SetupException(option + " must have at most " + Amount.COIN_DECIMALS + " decimals.");
        }
        return Amount.ofCoins(text);
    }
}
