package dev.rensa.node.mempool;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The filter and order of a mempool page.
 *
 * @param order ignored with a sender, whose transactions are ordered by nonce
 * @param sender restricts the page to one sender
 * @param pending true for pending transactions, false for queued ones, empty for both
 * @param after the last entry of the previous page
 * @param limit maximum number of transactions in the page
 */
public record PageQuery(
        Order order, Optional<PublicKey> sender, Optional<Boolean> pending, Optional<Cursor> after, int limit) {

    /** The order of a page. */
    public enum Order {
        /** Highest fee per byte first. */
        FEE,
        /** In order of arrival. */
        ARRIVAL
    }

    /**
     * A position in an order. It stays valid when its transaction leaves.
     *
     * @param key sequence of arrival or, of one sender, the nonce
     * @param feeRate used only for the fee order
     */
    public record Cursor(long key, OptionalLong feeRate) {}
}
