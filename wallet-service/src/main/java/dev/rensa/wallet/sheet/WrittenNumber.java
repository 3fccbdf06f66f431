package dev.rensa.wallet.sheet;

import dev.rensa.wallet.sheet.TableFault.Kind;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * Numbers as people and spreadsheets write them: full-width digits, groups of three, and a point or a comma before the
 * decimals. The wallet's page reads the amounts of its fields by similar rules ({@code money.js}).
 */
public final class WrittenNumber {

    /** Digits in groups of three, set apart by a space, an underscore or an apostrophe. */
    private static final Pattern SPACED = Pattern.compile("-?[0-9]{1,3}(?:[ _'][0-9]{3})+(?:[.,][0-9]+)?");

    private static final Pattern PLAIN = Pattern.compile("-?[0-9]+(?:[.,][0-9]+)?");
    private static final Pattern GROUPED_BY_COMMA = Pattern.compile("-?[0-9]{1,3}(?:,[0-9]{3})+(?:\\.[0-9]+)?");
    private static final Pattern GROUPED_BY_POINT = Pattern.compile("-?[0-9]{1,3}(?:\\.[0-9]{3})+(?:,[0-9]+)?");

    /** One separator followed by three digits means thousands or decimals, depending on the locale. */
    private static final Pattern EITHER = Pattern.compile("-?[1-9][0-9]{0,2}[.,][0-9]{3}");

    /** Scientific notation. Spreadsheets use it for tiny numbers, and shorten long numbers with it. */
    private static final Pattern SCIENTIFIC = Pattern.compile("-?[0-9]+(?:[.,][0-9]+)?[eE][+-]?[0-9]{1,3}");

    /** Longest text that is looked at, in characters: 2⁶³ − 1 with eight decimals and its groups takes 35. */
    private static final int MAX_LENGTH = 60;

    private WrittenNumber() {}

    /** Messages quote a text, so it must be short. */
    static void requireShort(String text) {
        if (text.length() > MAX_LENGTH) {
            throw Kind.WRONG_NUMBER.refusal(
                    "a number has at most " + MAX_LENGTH + " characters", text.substring(0, MAX_LENGTH) + "…");
        }
    }

    /**
     * The number with a point before its decimals and without groups.
     *
     * @param pointIsDecimal whether a single point certainly stands before decimals
     * @param decimals of its unit; no message proposes a number with more
     * @throws SheetException if the text is no number, or could be two
     */
    static String read(String text, boolean pointIsDecimal, int decimals) {
        requireShort(text);
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .strip()
                .replace('\u2019', '\'')
                .replace('\u2212', '-');
        if (EITHER.matcher(plain).matches() && !(pointIsDecimal && plain.indexOf('.') >= 0)) {
            throw ambiguous(text, plain, decimals);
        }
        if (PLAIN.matcher(plain).matches()) {
            return plain.replace(',', '.');
        }
        if (SPACED.matcher(plain).matches()) {
            return plain.replaceAll("[ _']", "").replace(',', '.');
        }
        if (GROUPED_BY_COMMA.matcher(plain).matches()) {
            return plain.replace(",", "");
        }
        if (GROUPED_BY_POINT.matcher(plain).matches()) {
            return plain.replace(".", "").replace(',', '.');
        }
        if (SCIENTIFIC.matcher(plain).matches()) {
            return scientific(text, plain);
        }
        throw Kind.WRONG_NUMBER.refusal(
                "`" + text + "` is not a number such as " + (decimals == 0 ? "1234" : "1234.5"), text);
    }

    /** 1.50E+02 shows every digit before the point. 1.50E+03 does not, and may have been 1,504. */
    private static String scientific(String text, String plain) {
        BigDecimal number = new BigDecimal(plain.replace(',', '.'));
        if (number.scale() < 0) {
            throw Kind.WRONG_NUMBER.refusal(
                    "`" + text + "` was shortened by a spreadsheet: show the column as whole numbers and save again",
                    text);
        }
        return number.stripTrailingZeros().toPlainString();
    }

    private static SheetException ambiguous(String text, String plain, int decimals) {
        String digits = plain.replaceAll("[.,]", "");
        String fraction = plain.replace(',', '.');
        BigDecimal shortest = new BigDecimal(fraction).stripTrailingZeros();
        if (shortest.scale() > decimals) {
            return Kind.TOO_MANY_DECIMALS.refusal(
                    "`" + text + "` is not certain: if it means " + digits + ", write that", text, decimals);
        }
        String certain = shortest.toPlainString().equals(fraction) ? fraction + "0" : shortest.toPlainString();
        return Kind.AMBIGUOUS_NUMBER.refusal(
                "`" + text + "` can mean " + digits + " or " + fraction + ": write " + digits + " or " + certain,
                text,
                digits,
                certain);
    }
}
