package dev.rensa.node.gossip;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * Relayed transactions that were rejected for a reason that a new block may remove. A transfer can arrive before the
 * block that funds its sender, and no peer would send it again. Their signatures may be unchecked, so each peer's share
 * is small.
 */
final class DeferredTransactions {

    /** Maximum number of transactions that are kept; the oldest leave first. */
    static final int MAX_DEFERRED = 4_000;

    /** Maximum number from one peer; what it sends beyond them is not kept. */
    static final int MAX_PER_PEER = 200;

    /** Maximum size of all of them. */
    static final int MAX_BYTES = 8 << 20;

    /** Maximum size of those from one peer: a payout of 10,000 lines. */
    static final int MAX_BYTES_PER_PEER = 1 << 20;

    /** How long one may wait: several blocks. */
    static final long MAX_WAIT_MILLIS = 60_000;

    /** By short id. */
    private final SequencedMap<Long, Deferred> waiting = new LinkedHashMap<>();

    private final Map<NodeKey, Share> byPeer = new HashMap<>();
    private int bytes;

    record Deferred(Transaction transaction, NodeKey from, long untilMillis) {}

    private record Share(int count, int bytes) {}

    /** Whether a new block may make the transaction acceptable. */
    static boolean mayChange(Transaction transaction, RejectionReason reason) {
        return switch (reason) {
            case INSUFFICIENT_FUNDS, NONCE_TOO_FAR_AHEAD, UNKNOWN_VERSION, WRONG_POLICY -> true;
            // The block that makes the other transaction fail may not have arrived here.
            case REPLACEMENT_FEE_TOO_LOW -> transaction instanceof AssetTransaction;
            default -> dependsOnAssets(reason);
        };
    }

    /** Whether a later state of the assets, or a later day, can remove the reason. */
    static boolean dependsOnAssets(RejectionReason reason) {
        return switch (reason) {
            case UNKNOWN_SENDER,
                    UNKNOWN_ASSET,
                    NOT_ISSUER,
                    NOT_GUARDIAN,
                    REFUND_TOO_LARGE,
                    UNKNOWN_HOLD,
                    HOLD_EXISTS,
                    DEADLINE_TOO_FAR,
                    HOLD_NOT_LATE,
                    NOT_MEMBER,
                    ACCOUNT_FROZEN,
                    LAST_DAY_TOO_FAR,
                    INSUFFICIENT_LOT,
                    CAP_EXCEEDED,
                    DAY_NOT_OVER,
                    WRONG_TOTALS -> true;
            default -> false;
        };
    }

    boolean contains(long id) {
        return !waiting.isEmpty() && waiting.containsKey(id);
    }

    void defer(Deferred deferred) {
        Share present = byPeer.getOrDefault(deferred.from(), new Share(0, 0));
        if (present.count() >= MAX_PER_PEER
                || present.bytes() + deferred.transaction().size() > MAX_BYTES_PER_PEER
                || waiting.putIfAbsent(deferred.transaction().id().prefix(), deferred) != null) {
            return;
        }
        count(deferred, 1);
        while (waiting.size() > MAX_DEFERRED || bytes > MAX_BYTES) {
            count(waiting.pollFirstEntry().getValue(), -1);
        }
    }

    private void count(Deferred deferred, int sign) {
        int change = sign * deferred.transaction().size();
        bytes += change;
        byPeer.merge(
                deferred.from(),
                new Share(sign, change),
                (was, _) -> was.count() + sign == 0 ? null : new Share(was.count() + sign, was.bytes() + change));
    }

    /** Visits all, until the visitor stops. */
    boolean visit(Predicate<Transaction> wantsMore) {
        return waiting.values().stream().map(Deferred::transaction).allMatch(wantsMore);
    }

    /** Removes and returns all transactions that may still be retried. */
    List<Deferred> takeAll(long nowMillis) {
        List<Deferred> taken = waiting.values().stream()
                .filter(deferred -> nowMillis < deferred.untilMillis())
                .toList();
        waiting.clear();
        byPeer.clear();
        bytes = 0;
        return taken;
    }
}
