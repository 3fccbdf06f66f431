package dev.rensa.wallet.sheet;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The columns of a table of payments, and the headings that name them. */
public final class Columns {

    public static final String RECIPIENT = "recipient";
    public static final String AMOUNT = "amount";
    public static final String COINS = "coins";
    public static final String FEE = "fee";
    public static final String MEMO = "memo";
    public static final String LAST_DAY = "lastDay";
    public static final String NAME = "name";

    static final List<String> NUMBERS = List.of(AMOUNT, COINS, FEE);

    /** The Japanese page asks for coins under 金額. 手数料 is left out: the page has fees in coins, and tables in mon. */
    private static final Map<String, String> JAPANESE = Map.ofEntries(
            Map.entry("宛先", RECIPIENT),
            Map.entry("送金先", RECIPIENT),
            Map.entry("振込先", RECIPIENT),
            Map.entry("支払先", RECIPIENT),
            Map.entry("受取人", RECIPIENT),
            Map.entry("アドレス", RECIPIENT),
            Map.entry("金額", COINS),
            Map.entry("送金額", COINS),
            Map.entry("コイン", COINS),
            Map.entry("メモ", MEMO),
            Map.entry("摘要", MEMO),
            Map.entry("備考", MEMO));

    private static final Set<String> QUANTITY = Set.of("quantity", "数量", "ポイント");

    /** These words are compared without spaces, hyphens, points and underscores. */
    static final Set<String> LAST_DAYS =
            Set.of("lastday", "validuntil", "expires", "expiry", "expirydate", "expirationdate", "有効期限", "ポイント有効期限");

    private static final Pattern JOINTS = Pattern.compile("[\\s_.-]");

    /** A name, and perhaps a unit in brackets. */
    private static final Pattern HEADING = Pattern.compile("([^(]+)\\(([^()]*)\\)");

    private Columns() {}

    /**
     * What a cell says if it is a heading.
     *
     * @param column one of the columns, or else the cell's own text in lower case
     * @param unit the text in brackets; empty if there is none
     */
    record Heading(String column, String unit) {

        /** Whether amounts stand below it, of coins or of an asset. */
        boolean namesNumbers() {
            return NUMBERS.contains(column) || QUANTITY.contains(column);
        }

        boolean namesRecipient() {
            return column.equals(RECIPIENT);
        }

        static Heading ofAsset(String cell) {
            if (plain(cell).startsWith(COINS) || plain(cell).startsWith("コイン")) {
                throw TableFault.Kind.NO_AMOUNT_COLUMN.refusal(
                        "a table of an asset cannot have the column `" + cell + "`: name it `quantity`, or remove it");
            }
            Heading heading = of(cell);
            if (QUANTITY.contains(heading.column)) {
                return new Heading(COINS, heading.unit);
            }
            return LAST_DAYS.contains(joined(heading.column)) ? new Heading(LAST_DAY, heading.unit) : heading;
        }

        static Heading of(String cell) {
            Heading heading = asWritten(cell);
            return new Heading(JAPANESE.getOrDefault(heading.column, heading.column), heading.unit);
        }

        static Heading asWritten(String cell) {
            String text = plain(cell);
            Matcher parts = HEADING.matcher(text);
            return parts.matches()
                    ? new Heading(parts.group(1).strip(), parts.group(2).strip())
                    : new Heading(text, "");
        }
    }

    /** A heading without what separates its words. */
    static String joined(String text) {
        return JOINTS.matcher(plain(text)).replaceAll("");
    }

    /** Headings for a message. */
    static String quoted(List<String> cells) {
        return cells.stream()
                .filter(cell -> !cell.isBlank())
                .map(cell -> "`" + cell + "`")
                .collect(Collectors.joining(", "));
    }

    /** A word without the differences of width and case. */
    static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
    }
}
