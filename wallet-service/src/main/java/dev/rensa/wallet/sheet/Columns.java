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

    /** These words and the following ones are compared without spaces, hyphens and underscores. */
    private static final Set<String> LAST_DAYS =
            Set.of("lastday", "validuntil", "expires", "expiry", "expirydate", "expirationdate", "有効期限");

    /** What other systems call the columns of their customers. */
    private static final Map<String, String> OF_CUSTOMERS = Map.ofEntries(
            Map.entry("customer", RECIPIENT),
            Map.entry("customerid", RECIPIENT),
            Map.entry("member", RECIPIENT),
            Map.entry("memberid", RECIPIENT),
            Map.entry("会員番号", RECIPIENT),
            Map.entry("顧客番号", RECIPIENT),
            Map.entry("balance", COINS),
            Map.entry("points", COINS),
            Map.entry("残高", COINS),
            Map.entry("ポイント残高", COINS),
            Map.entry("氏名", NAME),
            Map.entry("名前", NAME));

    private static final Pattern JOINTS = Pattern.compile("[ _-]");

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
                throw new SheetException("a table of an asset has the column `quantity` or `amount`, and no coins");
            }
            return of(cell).forAsset();
        }

        static Heading ofCustomers(String cell) {
            Heading heading = of(cell).forAsset();
            return new Heading(OF_CUSTOMERS.getOrDefault(heading.joined(), heading.column), heading.unit);
        }

        private Heading forAsset() {
            return new Heading(
                    QUANTITY.contains(column) ? COINS : LAST_DAYS.contains(joined()) ? LAST_DAY : column, unit);
        }

        private String joined() {
            return JOINTS.matcher(column).replaceAll("");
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
