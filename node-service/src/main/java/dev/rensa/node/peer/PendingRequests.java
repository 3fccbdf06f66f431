package dev.rensa.node.peer;

import dev.rensa.node.peer.message.FrameType;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.EnumMap;
import java.util.Map;

/**
 * The unanswered requests to one peer. Responses are large, so an unsolicited one is rejected after the frame header,
 * before memory is allocated (P-15). Thread-safe.
 */
final class PendingRequests {

    /** Caps the count of outstanding transactions, because those that a peer reports as missing stay in the count. */
    static final int MAX_TRANSACTIONS_OWED = 1 << 20;

    private final Map<FrameType, Integer> owed = new EnumMap<>(FrameType.class);
    private int transactionsOwed;

    /** To be called before the request is sent. */
    synchronized void asked(Message request) {
        if (request instanceof Message.GetTransactions(var ids)) {
            transactionsOwed = Math.min(MAX_TRANSACTIONS_OWED, transactionsOwed + ids.size());
            return;
        }
        FrameType answer = FrameType.of(request).answer();
        if (answer != null) {
            owed.merge(answer, 1, Integer::sum);
        }
    }

    /** Called if the request could not be sent. */
    synchronized void withdrawn(Message request) {
        if (request instanceof Message.GetTransactions(var ids)) {
            transactionsOwed = Math.max(0, transactionsOwed - ids.size());
            return;
        }
        FrameType answer = FrameType.of(request).answer();
        if (answer != null) {
            answered(answer);
        }
    }

    /**
     * Rejects an unsolicited response after its frame header.
     *
     * @throws MalformedException if it was not requested
     */
    synchronized void require(FrameType type) {
        boolean unasked = type == FrameType.TRANSACTIONS
                ? transactionsOwed == 0
                : type.isAnswer() && owed.getOrDefault(type, 0) == 0;
        if (unasked) {
            throw new MalformedException(RejectionReason.UNEXPECTED_MESSAGE, type + " arrived without a request");
        }
    }

    /** An answer of this type has begun. */
    synchronized void answered(FrameType type) {
        owed.computeIfPresent(type, (_, count) -> count == 1 ? null : count - 1);
    }

    /**
     * Records received transactions. They may arrive in several non-empty messages, and must not exceed the requested
     * number.
     *
     * @throws MalformedException if they were not requested
     */
    synchronized void received(Message message) {
        if (message instanceof Message.Transactions(var transactions)) {
            if (transactions.isEmpty() || transactions.size() > transactionsOwed) {
                throw new MalformedException(
                        RejectionReason.UNEXPECTED_MESSAGE,
                        transactions.size() + " transactions arrived, but only " + transactionsOwed
                                + " requested ones are outstanding");
            }
            transactionsOwed -= transactions.size();
        }
    }
}
