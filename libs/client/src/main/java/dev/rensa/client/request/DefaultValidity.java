package dev.rensa.client.request;

import dev.rensa.client.json.JsonObject;

/**
 * How long issued amounts are valid unless the issue names an expiry date. The issuer's wallet service stores it,
 * and it can be changed.
 *
 * @param json the body of the request
 */
public record DefaultValidity(JsonObject json) {

    /** Amounts never expire. */
    public static final DefaultValidity FOREVER = new DefaultValidity(JsonObject.EMPTY);

    /** A number of days. */
    public static DefaultValidity days(int days) {
        return new DefaultValidity(JsonObject.EMPTY.with("days", days));
    }

    /** A number of months. */
    public static DefaultValidity months(int months) {
        return new DefaultValidity(JsonObject.EMPTY.with("months", months));
    }

    /** A number of months, rounded down to the end of a month. */
    public static DefaultValidity monthsToMonthEnd(int months) {
        return new DefaultValidity(months(months).json.with("monthEnd", true));
    }
}
