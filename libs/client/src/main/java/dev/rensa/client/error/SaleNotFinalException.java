package dev.rensa.client.error;

import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ShopSale;
import org.jspecify.annotations.Nullable;

/** A sale or a refund was accepted, but the wait for it ended first. Send the same order again to wait longer. */
public final class SaleNotFinalException extends RensaException {
    private static final long serialVersionUID = 1;

    private final String sale;

    /**
     * Creates one.
     *
     * @param what such as {@code order 4712}
     * @param cause why the wallet could not be asked any more; null if the time ran out
     */
    public SaleNotFinalException(String what, ShopSale sale, @Nullable Throwable cause) {
        super(what + " is not final yet" + prospect(sale), cause);
        this.sale = sale.json().toJson();
    }

    private static String prospect(ShopSale sale) {
        if (sale.isCancelled()) {
            return ". The sale is cancelled: the card keeps its points, or gets them back";
        }
        return sale.json().findText("reason").map(reason -> " (" + reason + ")").orElse("")
                + ", and may still be carried out";
    }

    /** The sale as it was last seen. */
    public ShopSale sale() {
        return new ShopSale(JsonObject.parse(sale));
    }
}
