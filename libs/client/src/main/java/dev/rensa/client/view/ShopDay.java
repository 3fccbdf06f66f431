package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;

/**
 * One day of a till or a shop. The totals count only what is final, at the time of its block.
 *
 * @param sales newest first
 */
public record ShopDay(Page<ShopSale> sales) {

    /** The wallet's whole answer, with the first page of sales. */
    public JsonObject json() {
        return sales.json();
    }

    /** One of the asset's days. */
    public LocalDate day() {
        return LocalDate.parse(json().text("day"));
    }

    /** What customers have paid. */
    public Quantity spent() {
        return total("spent");
    }

    /** What refunds have returned. */
    public Quantity refunded() {
        return total("refunded");
    }

    /** The difference of these two, which may be negative. */
    public Quantity net() {
        return total("net");
    }

    /** What customers have got. */
    public Quantity earned() {
        return total("earned");
    }

    /** The earned points that refunds have taken back. */
    public Quantity takenBack() {
        return total("takenBack");
    }

    /** The earned points that refunds could not take back, less the debts that were settled. */
    public Quantity kept() {
        return total("kept");
    }

    /** What cards still owe, from sales of any day. */
    public Quantity owed() {
        return total("owed");
    }

    /** The points that paid sales of any day have not given yet. */
    public Quantity promised() {
        return total("promised");
    }

    private Quantity total(String field) {
        return Quantity.of(json().object("totals").object(field).text("quantity"), json().text("symbol"));
    }
}
