package dev.rensa.bench.sales;

import java.util.UUID;

/**
 * A request to the wallet.
 *
 * @param body JSON in which a single quote stands for a double one
 */
record Post(String key, String path, String body, UUID idempotencyKey) {

    Post(String key, String path, String body) {
        this(key, path, body, UUID.randomUUID());
    }
}
