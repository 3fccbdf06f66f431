package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The statement of an asset for a period of days. Opening outstanding + issued − redeemed − expired is the closing
 * outstanding.
 *
 * @param json the wallet's whole answer
 */
public record AssetReport(JsonObject json) {

    /** The first day. */
    public LocalDate from() {
        return LocalDate.parse(json.text("from"));
    }

    /** The last day. */
    public LocalDate to() {
        return LocalDate.parse(json.text("to"));
    }

    /** Whether the period is over, so that the figures never change. */
    public boolean isClosed() {
        return json.flag("closed");
    }

    /** The totals when the first day begins. */
    public Totals opening() {
        return Totals.of(json.object("opening"), json.object("definition"));
    }

    /** The totals at the end of the last day. */
    public Totals closing() {
        return Totals.of(json.object("closing"), json.object("definition"));
    }

    /** What was issued in the period, less {@link #revoked()}. It can be negative. */
    public Quantity issued() {
        return quantity(json, "issued");
    }

    /** What was redeemed in the period, less {@link #refunded()}. It can be negative. */
    public Quantity redeemed() {
        return quantity(json, "redeemed");
    }

    /** What was refunded in the period, also for earlier sales. */
    public Quantity refunded() {
        return quantity(json, "refunded");
    }

    /** What was revoked in the period, also of earlier issues. */
    public Quantity revoked() {
        return quantity(json, "revoked");
    }

    /** What expired in the period. */
    public Quantity expired() {
        return quantity(json, "expired");
    }

    /** What each shop is owed, by its address: the redemptions less the refunds. The largest comes first. */
    public Map<String, Quantity> shops() {
        return byShop("redeemed");
    }

    /** The refunds that are subtracted from {@link #shops()}, for the same shops. */
    public Map<String, Quantity> refundsByShop() {
        return byShop("refunded");
    }

    /** What the same shops have given, less {@link #revokedByShop()}. */
    public Map<String, Quantity> issuedByShop() {
        return byShop("issued");
    }

    /** What was taken back in the period of the points that these shops have given. */
    public Map<String, Quantity> revokedByShop() {
        return byShop("revoked");
    }

    /** Whether these two have all that shops have given and taken back. */
    public boolean hasAllIssues() {
        return json.flag("issuesComplete");
    }

    /** The part of the redemptions that {@link #shops()} lacks. */
    public Quantity unlisted() {
        return quantity(json, "unlisted");
    }

    /** The part of the refunds that {@link #refundsByShop()} lacks. */
    public Quantity unlistedRefunds() {
        return quantity(json, "unlistedRefunds");
    }

    private Map<String, Quantity> byShop(String field) {
        Map<String, Quantity> shops = new LinkedHashMap<>();
        json.list("shops", shop -> shop).forEach(shop -> shops.put(shop.text("shop"), quantity(shop, field)));
        return Collections.unmodifiableMap(shops);
    }

    private Quantity quantity(JsonObject owner, String field) {
        return Totals.quantity(owner, field, json.object("definition"));
    }
}
