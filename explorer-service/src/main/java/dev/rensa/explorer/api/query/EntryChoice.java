package dev.rensa.explorer.api.query;

import dev.rensa.service.books.BookPeriod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that select entries of an account. Each may be absent.
 *
 * @param asset a symbol, an id or {@link #ALL}; without it, the coin
 * @param from with {@code to} and {@code zone}, a {@link BookPeriod}
 */
public record EntryChoice(
        @Nullable String asset,
        @Nullable String memo,
        @Nullable String counterparty,
        @Nullable String from,
        @Nullable String to,
        @Nullable String zone) {

    /** The coin and every asset. */
    public static final String ALL = "all";

    public static EntryChoice period(
            @Nullable String asset, @Nullable String from, @Nullable String to, @Nullable String zone) {
        return new EntryChoice(asset, null, null, from, to, zone);
    }

    BookPeriod period() {
        return BookPeriod.parse(from, to, zone);
    }

    /** The same parameters as the query of a link. It is empty or ends with an ampersand. */
    public String query() {
        return pair("asset", asset)
                + pair("memo", memo)
                + pair("counterparty", counterparty)
                + pair("from", from)
                + pair("to", to)
                + pair("zone", zone);
    }

    private static String pair(String name, @Nullable String value) {
        return value == null ? "" : name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8) + "&";
    }
}
