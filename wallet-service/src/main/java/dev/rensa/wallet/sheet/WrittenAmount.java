package dev.rensa.wallet.sheet;

import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.sheet.TableFault.Kind;
import java.math.BigDecimal;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An amount in a cell. Its unit stands in the cell, or else in the heading.
 *
 * @param number with a point before its decimals and without groups
 * @param inCoins whether it counts whole coins or points, and not their smallest unit
 */
public record WrittenAmount(String number, boolean inCoins) {

    private static final String MON = "mon";
    private static final Set<String> COINS = Set.of("coins", "coin", "コイン");

    /** Yen are coins only on a network whose symbol is one of these. */
    private static final Set<String> YEN = Set.of("jpy", "yen", "円", "¥");

    /** The same for points. */
    private static final Set<String> POINTS = Set.of("point", "points", "pt", "pts", "p", "ポイント", "点");

    private static final Pattern THOUSANDS = Pattern.compile("-?[1-9][0-9]{0,2},[0-9]{3}");

    /** A spreadsheet's error, such as #DIV/0!, is no number with a unit. */
    private static final Pattern WITH_UNIT = Pattern.compile("([^0-9.,#-]*)(-?[0-9](?:.*[0-9])?)([^0-9]*)");

    /** Programs print whole numbers with one decimal. Two or more are a sum of money with cents. */
    private static final Pattern WHOLE = Pattern.compile("(-?[0-9]+)(?:\\.0)?");

    /**
     * Reads a cell.
     *
     * @param pointIsDecimal whether a single point certainly stands before decimals
     * @throws SheetException if number or unit are not certain
     */
    static WrittenAmount read(String cell, Sheet.Column column, TableForm form, boolean pointIsDecimal) {
        WrittenNumber.requireShort(cell);
        Matcher parts = WITH_UNIT.matcher(Columns.plain(cell));
        String own = parts.matches() ? (parts.group(1) + parts.group(3)).strip() : "";
        String digits = own.isEmpty() ? cell : parts.group(2);
        // Without decimals the comma of 1,300 sets thousands apart, and a person sees that in the preview.
        if (form.decimals() == 0
                && form.sender() != TableForm.Sender.PROGRAM
                && THOUSANDS.matcher(Columns.plain(digits)).matches()) {
            digits = Columns.plain(digits).replace(",", "");
        }
        String unit = own.isEmpty() ? column.unit() : own;
        if (unit.isEmpty() ? column.name().equals(Columns.COINS) : isCoins(unit, cell, form)) {
            return new WrittenAmount(WrittenNumber.read(digits, pointIsDecimal, form.decimals()), true)
                    .payable(cell, form);
        }
        Matcher whole = WHOLE.matcher(WrittenNumber.read(digits, false, form.decimals()));
        if (!whole.matches()) {
            throw fraction(cell, column, form);
        }
        WrittenAmount amount = new WrittenAmount(whole.group(1), false).payable(cell, form);
        // For programs, `amount` and `fee` always count the smallest unit. A person who writes 5 usually means 5 coins.
        if (unit.isEmpty() && form.decimals() > 0 && form.sender() != TableForm.Sender.PROGRAM) {
            if (column.name().equals(Columns.AMOUNT)) {
                throw withoutUnit(cell, form);
            }
            if (form.kind() == TableKind.COINS && amount.mon().signum() > 0) {
                throw Kind.NO_FEE_UNIT.refusal(
                        "`" + cell + "` can count coins or mon: name the column `fee (coins)` or `fee (mon)`", cell);
            }
        }
        return amount;
    }

    private static SheetException withoutUnit(String cell, TableForm form) {
        String advice = form.kind() == TableKind.COINS
                ? "coins or mon: name the column `coins` or `amount (mon)`"
                : form.symbol()
                        + " or its smallest unit: name the column `quantity`, and convert numbers that count the smallest unit";
        return Kind.NO_UNIT.refusal("`" + cell + "` can count " + advice, cell);
    }

    private WrittenAmount payable(String cell, TableForm form) {
        BigDecimal units = units(form.decimals()).stripTrailingZeros();
        if (units.signum() < 0 || units.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw Kind.WRONG_NUMBER.refusal(
                    "`" + cell + "` is " + (units.signum() < 0 ? "below 0" : "too large"), cell);
        }
        if (units.scale() > 0) {
            throw Kind.TOO_MANY_DECIMALS.refusal(
                    "`" + cell + "` has too many decimals: " + form.symbol() + " has "
                            + (form.decimals() == 0 ? "none" : Integer.toString(form.decimals())),
                    cell,
                    form.decimals());
        }
        return this;
    }

    private static SheetException fraction(String cell, Sheet.Column column, TableForm form) {
        String advice = form.kind() == TableKind.COINS
                ? "whole mon: for coins, name the column `"
                        + (column.name().equals(Columns.FEE) ? "fee (coins)" : "coins") + "` or write " + form.symbol()
                        + " after the number"
                : "the smallest unit of " + form.symbol()
                        + (form.decimals() == 0 ? ": write a whole number" : ": name the column `quantity`");
        return Kind.FRACTION_OF_UNIT.refusal("`" + cell + "` has decimals, but these cells count " + advice, cell);
    }

    /** The number of mon. */
    public BigDecimal mon() {
        return units(Amount.COIN_DECIMALS);
    }

    /** The same for the smallest unit of an asset. */
    public BigDecimal units(int decimals) {
        return new BigDecimal(number).movePointRight(inCoins ? decimals : 0);
    }

    /** Whether a unit is the table's symbol, or another word for it. */
    static boolean isSymbol(String unit, TableForm form) {
        String symbol = Columns.plain(form.symbol());
        return unit.equals(symbol)
                || Stream.of(YEN, POINTS).anyMatch(words -> words.contains(unit) && words.contains(symbol));
    }

    private static boolean isCoins(String unit, String cell, TableForm form) {
        boolean ofCoins = form.kind() == TableKind.COINS;
        boolean isCoin = isSymbol(unit, form) || (ofCoins && COINS.contains(unit));
        boolean isMon = ofCoins && unit.equals(MON);
        if (isCoin == isMon) {
            String advice = ofCoins
                    ? " on this network, whose coin is " + form.symbol()
                            + ": to pay an asset, choose it for the payout. To pay coins, write plain numbers in the column `coins`"
                    : " in a table of " + form.symbol() + ": remove the unit";
            throw Kind.UNIT.refusal(
                    "the unit `" + unit + "` of `" + cell + "` is not certain" + advice, unit, form.symbol());
        }
        return isCoin;
    }
}
