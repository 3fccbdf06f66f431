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

    /** What was issued in the period. */
    public Quantity issued() {
        return quantity(json, "issued");
    }

    /** What was redeemed in the period. */
    public Quantity redeemed() {
        return quantity(json, "redeemed");
    }

    /** What expired in the period. */
    public Quantity expired() {
        return quantity(json, "expired");
    }

    /** The redemptions by the address of the shop, the largest first. */
    public Map<String, Quantity> shops() {
        Map<String, Quantity> shops = new LinkedHashMap<>();
        json.list("shops", shop -> shop).forEach(shop -> shops.put(shop.text("shop"), quantity(shop, "redeemed")));
        return Collections.unmodifiableMap(shops);
    }

    /** The part of the redemptions that {@link #shops()} lacks. */
    public Quantity unlisted() {
        return quantity(json, "unlisted");
    }

    private Quantity quantity(JsonObject owner, String field) {
        return Totals.quantity(owner, field, json.object("definition"));
    }
}
