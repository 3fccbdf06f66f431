package dev.rensa.bench.sales;

/**
 * A request to the wallet.
 *
 * @param body JSON in which a single quote stands for a double one
 */
record Post(String key, String path, String body) {}
