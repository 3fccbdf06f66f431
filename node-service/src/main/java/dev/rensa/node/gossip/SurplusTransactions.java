package dev.rensa.node.gossip;

import dev.rensa.node.gossip.DeferredTransactions.Deferred;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Relayed transactions for which the mempool had no room, by sender and nonce. The peer may be a block ahead, and sends
 * nothing twice. Only the lowest nonce of a sender is tried, so a long backlog costs little. Writer thread only.
 */
final class SurplusTransactions {

    /** Maximum size of all of them; the largest sender loses its highest nonces. */
    static final int MAX_BYTES = 4 << 20;

    /** Each sender costs one attempt per block; the oldest leaves first. */
    static final int MAX_SENDERS = 100;

    private static final class Backlog {
        private final TreeMap<Long, Deferred> byNonce = new TreeMap<>();
        private int bytes;
    }

    private final SequencedMap<PublicKey, Backlog> bySender = new LinkedHashMap<>();
    private int bytes;

    /** Keeps a transaction whose signature is valid. Of two with one nonce, the one that arrived later stays. */
    void keep(Deferred refused) {
        long nonce = refused.transaction().nonce();
        Backlog backlog = bySender.computeIfAbsent(refused.transaction().sender(), _ -> new Backlog());
        Deferred present = backlog.byNonce.get(nonce);
        if (present != null && present.untilMillis() > refused.untilMillis()) {
            return;
        }
        backlog.byNonce.put(nonce, refused);
        resize(
                backlog,
                refused.transaction().size()
                        - (present == null ? 0 : present.transaction().size()));
        if (bySender.size() > MAX_SENDERS) {
            bytes -= bySender.pollFirstEntry().getValue().bytes;
        }
        while (bytes > MAX_BYTES) {
            Backlog largest = Collections.max(bySender.values(), Comparator.comparingInt(other -> other.bytes));
            remove(largest, largest.byNonce.lastEntry().getValue());
        }
    }

    /** Removes and returns the transaction with a sender's lowest nonce that may still be tried. */
    Optional<Deferred> takeFirst(PublicKey sender, long nowMillis) {
        for (Backlog backlog = bySender.get(sender); backlog != null; backlog = bySender.get(sender)) {
            Deferred first = backlog.byNonce.firstEntry().getValue();
            remove(backlog, first);
            if (nowMillis < first.untilMillis()) {
                return Optional.of(first);
            }
        }
        return Optional.empty();
    }

    List<Deferred> takeFirstOfEach(long nowMillis) {
        return List.copyOf(bySender.keySet()).stream()
                .flatMap(sender -> takeFirst(sender, nowMillis).stream())
                .toList();
    }

    private void remove(Backlog backlog, Deferred leaving) {
        backlog.byNonce.remove(leaving.transaction().nonce());
        resize(backlog, -leaving.transaction().size());
        if (backlog.byNonce.isEmpty()) {
            bySender.remove(leaving.transaction().sender());
        }
    }

    private void resize(Backlog backlog, int change) {
        backlog.bytes += change;
        bytes += change;
    }
}
