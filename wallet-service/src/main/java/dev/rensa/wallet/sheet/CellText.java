package dev.rensa.wallet.sheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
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

    private static final Pattern CONDITION = Pattern.compile("\\[[<>=]");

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
        if (hasNoResult) {
            throw new SheetException(uncalculated(cell.getAddress().toString()));
        }
        if (cell.getType() == CellType.ERROR || (isFormula && cell.getText().matches("#[A-Z/0]+[!?]?"))) {
            throw new SheetException("the cell " + cell.getAddress()
                    + " has no value, but a spreadsheet's error: correct it and save the workbook again");
        }
        return cell.getValue() instanceof BigDecimal number ? number(cell, number) : unescaped(cell.getText());
    }

    /** Programs that write workbooks store nothing or 0 as the result of a formula. */
    static String uncalculated(String address) {
        return "the cell " + address + " has no value, because its formula was not calculated: write the value instead,"
                + " or open the workbook in a spreadsheet program, recalculate it and save it";
    }

    /** Throws {@link SheetException} if a format hides texts, as {@code ;;;} does. Its fourth section is for them. */
    static void requireTextShown(String format, String address) {
        String[] sections = LITERAL.matcher(format).replaceAll("").split(";", -1);
        if (sections.length > 3 && !sections[3].matches("(?is).*(@|General).*")) {
            throw new SheetException(
                    "the format of the cell " + address + " hides its text: choose a plain format, or empty the cell");
        }
    }

    static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    private static String number(Cell cell, BigDecimal number) {
        if (Math.abs(number.scale()) > MAX_SCALE) {
            return number.toString();
        }
        String format = formatOf(cell);
        String[] sections = format.split(";", -1);
        String text = number(cell, number, sections[0]);
        // Conditions choose the section, so the text is certain only if all sections give the same.
        if (CONDITION.matcher(format).find()
                && !Arrays.stream(sections)
                        .allMatch(other -> number(cell, number, other).equals(text))) {
            throw unclear(cell);
        }
        return text;
    }

    private static String number(Cell cell, BigDecimal number, String section) {
        String format = LAYOUT.matcher(section).replaceAll("").replaceAll("(?i)General", "#");
        String code = LITERAL.matcher(format)
                .replaceAll(literal -> " ".repeat(literal.group().length()));
        if (DATE.matcher(code).find()) {
            return date(cell, number, code);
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

    private static String date(Cell cell, BigDecimal number, String code) {
        // Days count from 1, so a smaller number is only a time of day.
        if (!DAY.matcher(code).find() || number.compareTo(BigDecimal.ONE) < 0) {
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

    /** ECMA-376 leaves the codes of some built-in formats to the reader's locale: currencies, and Asian dates and times. */
    private static String formatOf(Cell cell) {
        String format = Objects.requireNonNullElse(cell.getDataFormatString(), "");
        int id = Objects.requireNonNullElse(cell.getDataFormatId(), 0);
        if (!format.isEmpty()) {
            return format;
        }
        if (id == 32 || id == 33) {
            return "h:mm";
        }
        if ((id >= 27 && id <= 36) || (id >= 50 && id <= 58)) {
            return "ymd";
        }
        if (id >= 67 && id <= 81) {
            // Thai percentages, fractions, dates and times.
            throw unclear(cell);
        }
        return (id >= 5 && id <= 8) || id == 42 || id == 44 ? "0¤" : "#";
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
