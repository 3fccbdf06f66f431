package dev.rensa.explorer.passport;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change of a transaction's state on one node.
 *
 * @param nodeKey the node's identity
 * @param node its self-reported name
 * @param timeMillis when, by this explorer's clock, approximately: the node's time less its clock's offset
 * @param state {@code pending}, {@code queued}, {@code mined}, {@code returned} (its block was abandoned), {@code
 *     replaced}, {@code expired} or {@code evicted}
 * @param code reason code, when it left without being mined
 * @param successor id of the transaction that took its nonce
 * @param block hash of the block that it is mined in
 */
public record TransactionObservation(
        String nodeKey,
        String node,
        long timeMillis,
        String state,
        @Nullable String code,
        @Nullable String successor,
        @Nullable String block) {

    /** Maximum difference between two explorers' times for one event. Their estimates of the node's clock differ. */
    private static final long SAME_MILLIS = 2_000;

    /** Whether both describe the same event. */
    public boolean isSameAs(TransactionObservation other) {
        return nodeKey.equals(other.nodeKey)
                && state.equals(other.state)
                && Objects.equals(code, other.code)
                && Objects.equals(successor, other.successor)
                && Objects.equals(block, other.block)
                && Math.abs(timeMillis - other.timeMillis) <= SAME_MILLIS;
    }
}
