package dev.rensa.wallet.sheet;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The columns of a table of payments, and the headings that name them. */
public final class Columns {

    public static final String RECIPIENT = "recipient";
    public static final String AMOUNT = "amount";
    public static final String COINS = "coins";
    public static final String FEE = "fee";
    public static final String MEMO = "memo";

    static final List<String> ALL = List.of(AMOUNT, COINS, FEE, MEMO, RECIPIENT);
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

        static Heading ofAsset(String cell) {
            if (plain(cell).startsWith(COINS) || plain(cell).startsWith("コイン")) {
                throw new SheetException("a table of an asset has the column `quantity` or `amount`, and no coins");
            }
            Heading heading = of(cell);
            return QUANTITY.contains(heading.column) ? new Heading(COINS, heading.unit) : heading;
        }

        static Heading of(String cell) {
            String text = plain(cell);
            Matcher parts = HEADING.matcher(text);
            String name = parts.matches() ? parts.group(1).strip() : text;
            return new Heading(
                    JAPANESE.getOrDefault(name, name),
                    parts.matches() ? parts.group(2).strip() : "");
        }
    }

    /** A word without the differences of width and case. */
    static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
    }
}
