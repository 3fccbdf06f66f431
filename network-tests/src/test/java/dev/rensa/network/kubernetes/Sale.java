package dev.rensa.network.kubernetes;

/**
 * What a till orders, and what the audit looks for.
 *
 * @param key its idempotency key and its memo
 * @param kind {@code issue} or {@code redeem}
 */
record Sale(String key, String kind, long points) {

    static final String ASSET = "POINT";
    static final String PREFIX = "sale-";

    /** A customer earns and spends in turn, and always earns more. */
    static Sale of(int till, int number) {
        String key = PREFIX + till + "-" + number;
        return number % 2 == 0 ? new Sale(key, "issue", 20 + number % 7) : new Sale(key, "redeem", 1 + number % 11);
    }

    boolean earns() {
        return kind.equals("issue");
    }

    /** What it adds to the customer's balance. */
    long change() {
        return earns() ? points : -points;
    }
}
