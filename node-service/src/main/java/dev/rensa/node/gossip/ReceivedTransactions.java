package dev.rensa.node.gossip;

import dev.rensa.node.gossip.DeferredTransactions.Deferred;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.TransactionIntake;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/** Validates transactions from peers, and remembers which need not be fetched again. Writer thread only. */
final class ReceivedTransactions {

    /** Maximum number of transactions from peers whose signatures are being checked; further ones are dropped. */
    static final int MAX_CHECKING = 40_000;

    /** Maximum size of them. One peer may use half of what the others leave. */
    static final long MAX_CHECKING_BYTES = 64L << 20;

    /** Ids of transactions that need not be fetched again: refused permanently, or mined recently. */
    static final int MAX_SETTLED = 100_000;

    /**
     * Maximum number of refused transactions whose ids are remembered. Rejections are cheap to cause, so they must not
     * displace the ids of mined transactions.
     */
    static final int MAX_REFUSED = 20_000;

    private final TransactionIntake intake;
    private final InstantSource clock;
    private final WantedTransactions requests;
    private final Listener listener;
    private final DeferredTransactions deferred = new DeferredTransactions();
    private final SurplusTransactions surplus = new SurplusTransactions();
    private final RecentIds mined;
    private final RecentIds refused;
    private final ShortIdMap<Transaction> checking;
    private final boolean mayHaveAssets;
    private final Map<NodeKey, Long> checkingBytesByPeer = new HashMap<>();
    private long checkingBytes;

    /** Receives validation results. */
    interface Listener {

        void taken(Transaction transaction);

        void blame(NodeKey peer, Rejection rejection);

        /** Signatures were checked, and the peer may be asked for more. */
        void checked(NodeKey peer);
    }

    ReceivedTransactions(
            TransactionIntake intake,
            InstantSource clock,
            WantedTransactions requests,
            Listener listener,
            boolean mayHaveAssets,
            long secret) {
        this.intake = intake;
        this.clock = clock;
        this.requests = requests;
        this.listener = listener;
        this.mayHaveAssets = mayHaveAssets;
        this.mined = new RecentIds(MAX_SETTLED, secret);
        this.refused = new RecentIds(MAX_REFUSED, secret);
        this.checking = new ShortIdMap<>(secret);
    }

    /** Whether the transaction is being checked, waits for a block, was refused permanently or was mined recently. */
    boolean isSettled(long id) {
        return mined.contains(id) || checking.containsKey(id) || refused.contains(id) || deferred.contains(id);
    }

    void mined(Transaction transaction) {
        mined.add(transaction.id().prefix());
    }

    void abandoned(Transaction transaction) {
        mined.remove(transaction.id().prefix());
    }

    /** A reorganisation can free a nonce, or bring a deadline back. */
    void forgetRefusals() {
        refused.clear();
    }

    /** Visits the unchecked transactions until the visitor stops. */
    boolean visit(Predicate<Transaction> wantsMore) {
        boolean[] more = {true};
        checking.forEachValue(transaction -> more[0] = more[0] && wantsMore.test(transaction));
        return more[0] && deferred.visit(wantsMore);
    }

    /** Accepts unknown transactions from a peer, and drops those above the limits. */
    void offer(NodeKey from, List<Transaction> unknown) {
        long until = clock.millis() + DeferredTransactions.MAX_WAIT_MILLIS;
        List<Deferred> offered = new ArrayList<>(unknown.size());
        int room = Math.min(MAX_CHECKING - checking.size(), WantedTransactions.MAX_QUOTA - requests.checkingOf(from));
        long own = checkingBytesByPeer.getOrDefault(from, 0L);
        long roomBytes = (MAX_CHECKING_BYTES - (checkingBytes - own)) / 2 - own;
        for (Transaction transaction : unknown) {
            if (offered.size() < room
                    && transaction.size() <= roomBytes
                    && checking.put(transaction.id().prefix(), transaction) == null) {
                roomBytes -= transaction.size();
                offered.add(new Deferred(transaction, from, until));
            }
        }
        requests.checking(from, offered.size());
        submit(from, offered);
    }

    /** Retries transactions that a new block may have made valid, or made room for. */
    void tryAgain() {
        retry(deferred.takeAll(clock.millis()));
        retry(surplus.takeFirstOfEach(clock.millis()));
    }

    private void retry(List<Deferred> waiting) {
        Map<NodeKey, List<Deferred>> byPeer = new LinkedHashMap<>();
        Queue<Deferred> open = new ArrayDeque<>(waiting);
        for (Deferred again = open.poll(); again != null; again = open.poll()) {
            long id = again.transaction().id().prefix();
            if (!isSettled(id)) {
                checking.put(id, again.transaction());
                byPeer.computeIfAbsent(again.from(), key -> new ArrayList<>()).add(again);
            } else {
                surplusAfter(again).ifPresent(open::add);
            }
        }
        byPeer.forEach((from, offered) -> {
            requests.checking(from, offered.size());
            submit(from, offered);
        });
    }

    private void submit(NodeKey from, List<Deferred> offered) {
        if (offered.isEmpty()) {
            return;
        }
        long bytes = offered.stream().mapToLong(it -> it.transaction().size()).sum();
        countChecking(from, bytes);
        intake.offerAside(offered.stream().map(Deferred::transaction).toList(), admissions -> {
            requests.checking(from, -offered.size());
            countChecking(from, -bytes);
            List<Deferred> next = new ArrayList<>();
            for (int i = 0; i < admissions.size(); i++) {
                if (!(admissions.get(i) instanceof Admission.Refused)) {
                    surplusAfter(offered.get(i)).ifPresent(next::add);
                }
                onAdmission(offered.get(i), admissions.get(i));
            }
            retry(next);
            listener.checked(from);
        });
    }

    /** The mempool may have room for the next transaction of this sender too. */
    private Optional<Deferred> surplusAfter(Deferred done) {
        return surplus.takeFirst(done.transaction().sender(), clock.millis());
    }

    private void countChecking(NodeKey from, long bytes) {
        checkingBytes += bytes;
        checkingBytesByPeer.merge(from, bytes, (was, more) -> was + more == 0 ? null : was + more);
    }

    private void onAdmission(Deferred offered, Admission admission) {
        Transaction transaction = offered.transaction();
        checking.remove(transaction.id().prefix());
        switch (admission) {
            case Admission.Pending _, Admission.Queued _ -> listener.taken(transaction);
            case Admission.Known _ -> {}
            case Admission.Refused(Rejection rejection) -> refused(offered, rejection);
        }
    }

    private void refused(Deferred offered, Rejection rejection) {
        if (!isPeersFault(rejection) && DeferredTransactions.mayChange(offered.transaction(), rejection.reason())) {
            deferred.defer(offered);
            return;
        }
        if (lacksRoom(rejection)) {
            surplus.keep(offered);
        } else if (rejection.reason() != RejectionReason.REPLACEMENT_FEE_TOO_LOW) {
            // A refused replacement may be fetched again, because the other transaction can leave the mempool.
            refused.add(offered.transaction().id().prefix());
        }
        if (isPeersFault(rejection)) {
            listener.blame(offered.from(), rejection);
        }
    }

    /**
     * The rules that every honest node enforces identically. All others depend on the head, which may differ between
     * peers.
     */
    private boolean isPeersFault(Rejection rejection) {
        return switch (rejection.reason()) {
            case INVALID_SIGNATURE, WRONG_NETWORK -> true;
            // An honest node relays operations unchecked behind a nonce gap, so also a definition without its fee.
            case FEE_BELOW_MINIMUM -> rejection.operation() == null;
            // On a quorum network the peer may be ahead by the block that switches the rules.
            case UNKNOWN_VERSION -> !mayHaveAssets;
            default -> false;
        };
    }

    private static boolean lacksRoom(Rejection rejection) {
        return rejection.reason() == RejectionReason.MEMPOOL_FULL || rejection.reason() == RejectionReason.SENDER_LIMIT;
    }
}
