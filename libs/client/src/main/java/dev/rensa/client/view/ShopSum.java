package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.util.List;

/**
 * What one shop is owed for a period of days.
 *
 * @param shop its address
 * @param redeemed less what was refunded in the period. It can be negative
 * @param isClosed whether the period is over, so that the sum never changes
 * @param isComplete whether the node has all redemptions of the period. One that joined from a snapshot lacks earlier
 *     ones. Pay a shop only by a complete sum
 */
public record ShopSum(String shop, Quantity redeemed, boolean isClosed, boolean isComplete) {

    /** The sums in a wallet's answer. */
    public static List<ShopSum> listOf(JsonObject page) {
        return page.list(
                "shops",
                shop -> new ShopSum(
                        shop.text("shop"),
                        Totals.quantity(shop, "redeemed", page.object("definition")),
                        page.flag("closed"),
                        page.flag("complete")));
    }
}
