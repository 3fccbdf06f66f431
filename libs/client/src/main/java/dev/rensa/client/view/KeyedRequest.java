package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A request that has an idempotency key, but is no payment with that key: an approval, a sale or a refund.
 *
 * @param json the wallet's whole answer
 */
public record KeyedRequest(JsonObject json) {
    /** The requests on the first page of a search by {@code Where.idempotencyKey}. */
    public static List<KeyedRequest> in(Page<Payment> page) {
        return page.json().list("requests", KeyedRequest::new);
    }

    /**
     * Whether the key of a search without payments may have been paid all the same, as after a restore of the wallet. Then
     * send the order again with its key, instead of paying in another way.
     */
    public static boolean mayBePaid(Page<Payment> page) {
        return page.json().flag("mayBePaid");
    }

    /** {@code approval}, {@code sale} or {@code refund}. A search for coins also reports a {@code transfer} of assets. */
    public String kind() {
        return json.text("kind");
    }

    /** Its id. */
    public String id() {
        return json.text("id");
    }

    /** Its state, such as {@code awaiting-approval}, {@code pending} or {@code final}. */
    public String state() {
        return json.text("state");
    }

    /** Whether it can still be paid. */
    public boolean isOpen() {
        return json.flag("open");
    }

    /** The order number of a sale or a refund. */
    public Optional<String> order() {
        return json.findText("order");
    }

    /** The address of the shop of a sale or a refund. */
    public Optional<String> shop() {
        return json.findText("shop");
    }
}
