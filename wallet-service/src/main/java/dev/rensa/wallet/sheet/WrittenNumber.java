package dev.rensa.wallet.sheet;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * Numbers as people and spreadsheets write them: full-width digits, groups of three, and a point or a comma before the
 * decimals. The wallet's page reads amounts by the same rules ({@code money.js}).
 */
public final class WrittenNumber {

    /** Digits in groups of three, set apart by a space, an underscore or an apostrophe. */
    private static final Pattern SPACED = Pattern.compile("-?[0-9]{1,3}(?:[ _'][0-9]{3})+(?:[.,][0-9]+)?");

    private static final Pattern PLAIN = Pattern.compile("-?[0-9]+(?:[.,][0-9]+)?");
    private static final Pattern GROUPED_BY_COMMA = Pattern.compile("-?[0-9]{1,3}(?:,[0-9]{3})+(?:\\.[0-9]+)?");
    private static final Pattern GROUPED_BY_POINT = Pattern.compile("-?[0-9]{1,3}(?:\\.[0-9]{3})+(?:,[0-9]+)?");

    /** One separator followed by three digits means thousands or decimals, depending on the locale. */
    private static final Pattern EITHER = Pattern.compile("-?[1-9][0-9]{0,2}[.,][0-9]{3}");

    /** Scientific notation, which spreadsheets use for long numbers in narrow columns. */
    private static final Pattern SHORTENED = Pattern.compile("-?[0-9]+(?:[.,][0-9]+)?[eE][+-]?[0-9]+");

    /** Longest text that is looked at, in characters: 2⁶³ − 1 with eight decimals and its groups takes 35. */
    private static final int MAX_LENGTH = 60;

    private WrittenNumber() {}

    /** Messages quote a text, so it must be short. */
    static void requireShort(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new SheetException("a number has at most " + MAX_LENGTH + " characters");
        }
    }

    /**
     * The number with a point before its decimals and without groups.
     *
     * @param pointIsDecimal whether a single point certainly stands before decimals
     * @throws SheetException if the text is no number, or could be two
     */
    public static String read(String text, boolean pointIsDecimal) {
        requireShort(text);
        String plain = Normalizer.normalize(text, Normalizer.Form.NFKC)
                .strip()
                .replace('\u2019', '\'')
                .replace('\u2212', '-');
        if (EITHER.matcher(plain).matches() && !(pointIsDecimal && plain.indexOf('.') >= 0)) {
            String digits = plain.replaceAll("[.,]", "");
            String fraction = plain.replace(',', '.');
            String shortest = new BigDecimal(fraction).stripTrailingZeros().toPlainString();
            throw new SheetException("`" + text + "` can mean " + digits + " or " + fraction + ": write " + digits
                    + " or " + (shortest.equals(fraction) ? fraction + "0" : shortest));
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
        throw new SheetException(
                SHORTENED.matcher(plain).matches()
                        ? "`" + text
                                + "` was shortened by a spreadsheet: show the column as whole numbers and save again"
                        : "`" + text + "` is not a number such as 1234.5");
    }
}
