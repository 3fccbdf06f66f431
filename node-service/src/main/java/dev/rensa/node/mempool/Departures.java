package dev.rensa.node.mempool;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Optional;

/** Records and reports why transactions left the mempool. The writer thread adds, any thread reads. */
final class Departures {

    private final MempoolLimits limits;
    private final MempoolListener listener;
    private final RecentFates fates = new RecentFates();

    Departures(MempoolLimits limits, MempoolListener listener) {
        this.limits = limits;
        this.listener = listener;
    }

    Optional<Fate> find(TransactionId id) {
        return Optional.ofNullable(fates.find(id));
    }

    void refused(TransactionId id, Rejection rejection, long nowMillis) {
        fates.add(id, new Fate(rejection, false, nowMillis, Optional.empty()));
    }

    void removed(Transaction transaction, Rejection cause, long nowMillis) {
        fates.add(transaction.id(), new Fate(cause, true, nowMillis, Optional.empty()));
        listener.evicted(transaction, cause.reason());
    }

    void replaced(Transaction replaced, Transaction by, long nowMillis) {
        Rejection cause = new Rejection(
                RejectionReason.REPLACED,
                "it was replaced by transaction " + by.id()
                        + (replaced.fee().isLessThan(by.fee())
                                ? ", which has the same sender, the same nonce " + by.nonce() + " and a higher fee"
                                : ", which has the same sender and the same nonce " + by.nonce()));
        fates.add(replaced.id(), new Fate(cause, true, nowMillis, Optional.of(by.id())));
        listener.replaced(replaced, by);
    }

    static Rejection pastDeadline(Transaction transaction) {
        return new Rejection(
                RejectionReason.EXPIRED,
                "it was valid until " + transaction.deadline()
                        + " and was not mined in time: sign it again with a later "
                        + (transaction instanceof CoinTransaction ? "height" : "deadline"));
    }

    static Rejection nonceSpent(Transaction transaction) {
        return new Rejection(
                RejectionReason.NONCE_TOO_LOW,
                "another transaction of the same sender with nonce " + transaction.nonce()
                        + " was mined, so this one can never be mined");
    }

    Rejection waitedTooLong() {
        return new Rejection(
                RejectionReason.EXPIRED,
                "it waited for longer than this node keeps transactions: rensa.mempool.expiry is "
                        + limits.expiryMillis() / 1_000 + " s. Send it again, perhaps with a higher fee");
    }

    Rejection beyondSenderLimit() {
        return new Rejection(
                RejectionReason.SENDER_LIMIT,
                "it was evicted for a transaction with an earlier nonce: rensa.mempool.max-per-sender is "
                        + limits.maxPerSender() + ". Send it again once some of this sender's transactions are mined");
    }

    Rejection beyondQueuedShare() {
        return new Rejection(
                RejectionReason.MEMPOOL_FULL,
                "it could no longer be mined, and queued transactions get only a small share of rensa.mempool.max-bytes. "
                        + "Send it again once the sender's earlier nonces are pending");
    }

    /** The reason of a transaction that made room for another one. */
    Rejection displaced(Transaction victim, Transaction by) {
        return new Rejection(
                RejectionReason.MEMPOOL_FULL,
                (FeeRate.of(victim) >= FeeRate.of(by)
                                ? "it was evicted to make room for others"
                                : "it was evicted for transactions with higher fees")
                        + ": rensa.mempool.max-bytes is " + limits.maxBytes()
                        + ". Send it again later or with a higher fee; GET /fees shows current fees");
    }
}
