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
    private static final Pattern LAYOUT = Pattern.compile("\\[(?!\\$)[^\\]]*]|[_*].");

    private static final Pattern DATE = Pattern.compile("(?i)[ymdhs]");
    private static final Pattern DAY = Pattern.compile("(?i)[yd]");
    private static final Pattern PLACEHOLDERS = Pattern.compile("[0#?@][0#?,.]*");

    /** A character that XML cannot carry, such as {@code _x000D_}. */
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private static final Pattern ZEROS = Pattern.compile("(0+)(?:\\.(0*))?");

    private CellText() {}

    /**
     * The text; empty for an empty cell.
     *
     * @throws SheetException if the cell has an error, a formula without a result, or a format that shows another number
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
            throw withoutValue(cell.getAddress().toString());
        }
        return cell.getValue() instanceof BigDecimal number ? number(cell, number) : unescaped(cell.getText());
    }

    static SheetException withoutValue(String address) {
        return new SheetException("the cell " + address + " has no value: correct it and save the workbook again");
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    private static String number(Cell cell, BigDecimal number) {
        if (Math.abs(number.scale()) > MAX_SCALE) {
            return number.toString();
        }
        String format =
                LAYOUT.matcher(formatOf(cell).split(";", -1)[0]).replaceAll("").replaceAll("(?i)General", "#");
        String code = LITERAL.matcher(format)
                .replaceAll(literal -> " ".repeat(literal.group().length()));
        if (DATE.matcher(code).find()) {
            return date(cell, code);
        }
        Matcher digits = PLACEHOLDERS.matcher(code);
        if (!digits.find()) {
            throw unclear(cell);
        }
        String before = shown(format.substring(0, digits.start()));
        String after = shown(format.substring(digits.end()));
        // Formats such as 000-0000, "2026-"000 and #,##0, show other digits than the cell has.
        if (digits.group().endsWith(",") || (before + after).matches("(?s).*[0-9#?].*")) {
            throw unclear(cell);
        }
        return (before + plain(number, digits.group(), (before + after).contains("%")) + after).strip();
    }

    private static String date(Cell cell, String code) {
        if (!DAY.matcher(code).find()) {
            throw unclear(cell);
        }
        LocalDateTime time = cell.asDate();
        return time.toLocalTime().equals(LocalTime.MIDNIGHT)
                ? time.toLocalDate().toString()
                : time.toString();
    }

    /** The number with the zeros that its format adds, and with all its decimals. */
    private static String plain(BigDecimal number, String digits, boolean isPercent) {
        BigDecimal value = (number.scale() > 0 ? number.round(SHOWN) : number)
                .movePointRight(isPercent ? 2 : 0)
                .stripTrailingZeros();
        Matcher zeros = ZEROS.matcher(digits);
        boolean hasZeros = zeros.find();
        int decimals = hasZeros && zeros.group(2) != null ? zeros.group(2).length() : 0;
        String text = value.setScale(Math.max(decimals, value.scale())).toPlainString();
        int padding = hasZeros && value.signum() >= 0
                ? zeros.group(1).length() - value.toBigInteger().toString().length()
                : 0;
        return "0".repeat(Math.max(0, padding)) + text;
    }

    /** ECMA-376 leaves the codes of some built-in formats to the reader's locale: currencies, and East Asian dates. */
    private static String formatOf(Cell cell) {
        int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
        boolean isDate = (id >= 27 && id <= 36) || (id >= 50 && id <= 58);
        boolean isCurrency = (id >= 5 && id <= 8) || id == 42 || id == 44;
        String format = Objects.requireNonNullElse(cell.getDataFormatString(), "");
        return !format.isEmpty() ? format : isDate ? "ymd" : isCurrency ? "0¤" : "#";
    }

    /** What a part of a format shows, without its quotes and brackets. */
    private static String shown(String part) {
        return LITERAL.matcher(part).replaceAll("$1$2$3$4");
    }

    private static SheetException unclear(Cell cell) {
        return new SheetException("the format of the cell " + cell.getAddress()
                + " shows something else than its number: enter it as text, or choose a plain format");
    }
}
