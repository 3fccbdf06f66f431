package dev.rensa.wallet.sheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.jspecify.annotations.Nullable;

/** The text of a workbook's cell. A number keeps what its format says about it: decimals, a unit, or that it is a date. */
final class CellText {

    /** Spreadsheets calculate with binary fractions and show 15 digits. */
    private static final MathContext SHOWN = new MathContext(15);

    /** Largest exponent of a number that is written out. */
    private static final int MAX_SCALE = 40;

    /** Parts of a format that are shown as they are: a text in quotes, a currency in brackets, an escaped character. */
    private static final Pattern LITERAL =
            Pattern.compile("\"([^\"]*)\"|\\[\\$([^\\]-]*)[^\\]]*]|\\\\(.)|([\\p{Sc}%])");

    /** Colours, conditions and padding. */
    private static final Pattern LAYOUT = Pattern.compile("\\[(?!\\$)[^\\]]*]|[_*].|(?i)General");

    private static final Pattern DATE = Pattern.compile("(?i)[ymdhs]");
    private static final Pattern ZEROS = Pattern.compile("(0+)(?:\\.(0*))?");

    private CellText() {}

    /**
     * The text; empty for an empty cell.
     *
     * @throws SheetException if the cell has an error, or a formula without a result
     */
    static String of(@Nullable Cell cell) {
        if (cell == null) {
            return "";
        }
        boolean isFormula = cell.getType() == CellType.FORMULA;
        boolean hasNoResult = isFormula && cell.getValue() == null && cell.getRawValue() == null;
        if (cell.getType() == CellType.ERROR
                || hasNoResult
                || (isFormula && cell.getText().matches("#[A-Z/0]+[!?]?"))) {
            throw new SheetException(
                    "the cell " + cell.getAddress() + " has no value: correct it and save the workbook again");
        }
        return cell.getValue() instanceof BigDecimal number ? number(cell, number) : cell.getText();
    }

    private static String number(Cell cell, BigDecimal number) {
        if (Math.abs(number.scale()) > MAX_SCALE) {
            return number.toString();
        }
        String format = LAYOUT.matcher(formatOf(cell).split(";", -1)[0]).replaceAll("");
        String digits = LITERAL.matcher(format).replaceAll("");
        if (DATE.matcher(digits).find()) {
            LocalDateTime time = cell.asDate();
            return time.toLocalTime().equals(LocalTime.MIDNIGHT)
                    ? time.toLocalDate().toString()
                    : time.toString();
        }
        String unit = unitOf(format);
        BigDecimal value = (number.scale() > 0 ? number.round(SHOWN) : number)
                .movePointRight(unit.contains("%") ? 2 : 0)
                .stripTrailingZeros();
        Matcher zeros = ZEROS.matcher(digits);
        boolean hasZeros = zeros.find();
        int decimals = hasZeros && zeros.group(2) != null ? zeros.group(2).length() : 0;
        String text = value.setScale(Math.max(decimals, value.scale())).toPlainString();
        int padding = hasZeros && value.signum() >= 0
                ? zeros.group(1).length() - value.toBigInteger().toString().length()
                : 0;
        return "0".repeat(Math.max(0, padding)) + text + unit;
    }

    /** ECMA-376 leaves the codes of some built-in formats to the reader's locale: currencies, and East Asian dates. */
    private static String formatOf(Cell cell) {
        int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
        boolean isDate = (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
        boolean isCurrency = (id >= 5 && id <= 8) || id == 42 || id == 44;
        return Objects.requireNonNullElse(cell.getDataFormatString(), isDate ? "ymd" : isCurrency ? "0¤" : "");
    }

    private static String unitOf(String format) {
        StringBuilder unit = new StringBuilder();
        Matcher literal = LITERAL.matcher(format);
        while (literal.find()) {
            for (int group = 1; group <= literal.groupCount(); group++) {
                unit.append(Objects.requireNonNullElse(literal.group(group), ""));
            }
        }
        // The dash of a format such as 000-000 is no unit, and digits in one would change the number.
        return unit.toString().replaceAll("[\\s0-9.,-]", "");
    }
}
