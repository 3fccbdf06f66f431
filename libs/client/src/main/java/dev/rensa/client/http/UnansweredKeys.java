package dev.rensa.client.http;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The requests whose outcome a client does not know, by route and idempotency key. Thread-safe.
 *
 * <p>Example: the answer to order-4711 is lost, and the application sends the order again. The vault is locked by then.
 * That refusal says nothing about the first call, so the outcome stays unknown.
 */
final class UnansweredKeys {

    /** Bounds the memory during a long outage. The oldest requests are forgotten first. */
    private static final int MAX_REQUESTS = 10_000;

    /** An order number belongs to one shop, which only the query names. */
    private static final Pattern SHOP = Pattern.compile("[?&]shop=[^&]*");

    /** The refund of a whole sale gets a new key each time, and is carried out once all the same. */
    private static final Pattern WHOLE_REFUND = Pattern.compile("POST /sales/[^/]+/refunds \\{}");

    private final Set<String> requests = new LinkedHashSet<>();

    synchronized void add(HttpCall call) {
        if (call.key() != null && requests.add(nameOf(call)) && requests.size() > MAX_REQUESTS) {
            requests.remove(requests.iterator().next());
        }
    }

    synchronized boolean contains(HttpCall call) {
        return !requests.isEmpty() && requests.contains(nameOf(call));
    }

    synchronized void remove(HttpCall call) {
        if (!requests.isEmpty()) {
            requests.remove(nameOf(call));
        }
    }

    private static String nameOf(HttpCall call) {
        Matcher shop = SHOP.matcher(call.target);
        boolean isWholeRefund = call.body.length == 2
                && WHOLE_REFUND
                        .matcher(call + " " + new String(call.body, StandardCharsets.UTF_8))
                        .matches();
        return call + (shop.find() ? shop.group() : "") + " " + (isWholeRefund ? "" : call.key());
    }
}
