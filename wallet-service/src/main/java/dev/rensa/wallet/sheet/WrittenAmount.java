package dev.rensa.wallet.sheet;

import dev.rensa.protocol.money.Amount;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount in a cell. Its unit stands in the cell, or else in the heading. The wallet's page reads amounts by the same
 * rules ({@code payments.js}).
 *
 * @param number with a point before its decimals and without groups
 * @param inCoins whether it counts coins and not mon
 */
public record WrittenAmount(String number, boolean inCoins) {

    private static final String MON = "mon";
    private static final Set<String> COINS = Set.of("coins", "coin", "コイン");

    /** Yen are coins only on a network whose symbol is one of these. */
    private static final Set<String> YEN = Set.of("jpy", "yen", "円", "¥");

    private static final Pattern WITH_UNIT = Pattern.compile("([^0-9.,-]*)(-?[0-9](?:.*[0-9])?)([^0-9]*)");

    /** Programs print whole numbers with one decimal. Two or more are a sum of money with cents. */
    private static final Pattern WHOLE = Pattern.compile("(-?[0-9]+)(?:\\.0)?");

    /**
     * Reads a cell.
     *
     * @param columnUnit the unit of a cell that names none
     * @param symbol of the network's coin
     * @param pointIsDecimal whether a single point certainly stands before decimals
     * @throws SheetException if number or unit are not certain
     */
    static WrittenAmount read(String cell, String columnUnit, String symbol, boolean pointIsDecimal) {
        WrittenNumber.requireShort(cell);
        Matcher parts = WITH_UNIT.matcher(Columns.plain(cell));
        String unit = parts.matches() ? (parts.group(1) + parts.group(3)).strip() : "";
        String digits = unit.isEmpty() ? cell : parts.group(2);
        if (isCoins(unit.isEmpty() ? columnUnit : unit, cell, symbol)) {
            return new WrittenAmount(WrittenNumber.read(digits, pointIsDecimal), true);
        }
        Matcher whole = WHOLE.matcher(WrittenNumber.read(digits, false));
        if (!whole.matches()) {
            throw new SheetException(
                    "`" + cell + "` has decimals, but `amount` and `fee` count whole mon: for coins, name"
                            + " the column `coins` or write " + symbol + " after the number");
        }
        return new WrittenAmount(whole.group(1), false);
    }

    /** The unit of a column whose heading names none. It is empty for mon, because a coin may be called MON. */
    static String unitOf(String column) {
        return column.equals(Columns.COINS) ? Columns.COINS : "";
    }

    /** The number of mon. It has a fraction if the cell has too many decimals. */
    public BigDecimal mon() {
        return units(Amount.COIN_DECIMALS);
    }

    /** The same for the smallest unit of an asset. */
    public BigDecimal units(int decimals) {
        return new BigDecimal(number).movePointRight(inCoins ? decimals : 0);
    }

    private static boolean isCoins(String unit, String cell, String symbol) {
        String coin = Columns.plain(symbol);
        boolean isCoin = COINS.contains(unit) || unit.equals(coin) || (YEN.contains(unit) && YEN.contains(coin));
        boolean isMon = unit.isEmpty() || unit.equals(MON);
        if (isCoin == isMon) {
            throw new SheetException(
                    "the unit `" + unit + "` of `" + cell + "` is not certain on this network, whose coin is " + symbol
                            + ": write plain numbers in the column `coins`");
        }
        return isCoin;
    }
}
