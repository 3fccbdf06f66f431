package dev.rensa.network.kubernetes;

/**
 * One movement of points that a till has ordered, and that the audit looks for.
 *
 * @param key the order's number, with which its memo begins
 * @param kind {@code issue}, {@code redeem}, {@code refund} or {@code revoke}
 */
record Sale(String key, String kind, long points) {

    static final String ASSET = "POINT";
    static final String PREFIX = "sale-";

    /** What it adds to the customer's balance. */
    long change() {
        return kind.equals("issue") || kind.equals("refund") ? points : -points;
    }
}
