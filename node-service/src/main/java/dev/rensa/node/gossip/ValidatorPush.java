package dev.rensa.node.gossip;

import dev.rensa.node.gossip.RelayListener.TransactionEvent;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * P-28: a validator sends the transactions of its clients to all other validators without a request. Validators
 * announce them to each other only if they still wait some blocks later. Writer thread only.
 */
final class ValidatorPush {
    /** The least time between two pushes. The largest ones then use less than half of a peer's rate limit. */
    private static final long PAUSE_MILLIS = 10;

    /** Announcements are postponed for one to two such periods. */
    private static final long PERIOD_MILLIS = 250;

    /** All copies of one push together. Beyond it, announcements let other nodes share the upload. */
    private static final int MAX_UPLOAD_BYTES = 3 * MessageLimits.MAX_PUSHED_BYTES;

    private final Collection<RelayPeer> peers;
    private final InstantSource clock;
    private final Timers timers;
    private final RelayListener listener;
    private final LongConsumer announce;
    private final List<Transaction> unsent = new ArrayList<>();

    private Supplier<List<PublicKey>> validators = List::of;
    private PublicKey self = PublicKey.ZERO;

    /** The ids that were pushed in this period. The validators' rate limits bound their number. */
    private Set<Long> newer = new LinkedHashSet<>();

    private Set<Long> older = new LinkedHashSet<>();
    private int unsentBytes;
    private long sentMillis;

    /**
     * Pushes nothing before {@link #among}.
     *
     * @param peers a live view
     * @param announce takes each id whose postponement has ended
     */
    ValidatorPush(
            Collection<RelayPeer> peers,
            InstantSource clock,
            Timers timers,
            RelayListener listener,
            LongConsumer announce) {
        this.peers = peers;
        this.clock = clock;
        this.timers = timers;
        this.listener = listener;
        this.announce = announce;
    }

    void among(Supplier<List<PublicKey>> present, PublicKey ownKey) {
        validators = present;
        self = ownKey;
    }

    /** Pushes accepted transactions of clients, if they are few and every validator can take them. */
    void submitted(List<Transaction> accepted) {
        int receivers = receivers().size();
        if (receivers == 0) {
            return;
        }
        List<Transaction> fresh =
                accepted.stream().filter(it -> !isPushed(it.id().prefix())).toList();
        int bytes = unsentBytes + fresh.stream().mapToInt(Transaction::size).sum();
        if (fresh.isEmpty() || bytes > Math.min(MessageLimits.MAX_PUSHED_BYTES, MAX_UPLOAD_BYTES / receivers)) {
            return;
        }
        if (unsent.isEmpty()) {
            timers.after(Math.clamp(sentMillis + PAUSE_MILLIS - clock.millis(), 0, PAUSE_MILLIS), this::send);
        }
        unsent.addAll(fresh);
        unsentBytes = bytes;
        fresh.forEach(this::postpone);
    }

    /** Only a validator is believed to have reached all validators. */
    void received(RelayPeer from, List<Transaction> transactions) {
        if (isValidator(from)) {
            transactions.forEach(this::postpone);
        }
    }

    /** Whether a recent push has probably brought this transaction to the peer. */
    boolean covers(RelayPeer peer, long id) {
        return isPushed(id) && isValidator(peer);
    }

    private boolean isPushed(long id) {
        return newer.contains(id) || older.contains(id);
    }

    private boolean isValidator(RelayPeer peer) {
        return validators.get().contains(peer.link().key().key());
    }

    /** All other validators, or none. */
    private List<RelayPeer> receivers() {
        if (!validators.get().contains(self)) {
            return List.of();
        }
        List<RelayPeer> ready = peers.stream()
                .filter(peer -> isValidator(peer) && peer.takesPush())
                .toList();
        return ready.size() == validators.get().size() - 1 ? ready : List.of();
    }

    private void send() {
        Message message = new Message.PushedTransactions(unsent);
        for (RelayPeer peer : peers) {
            if (isValidator(peer) && peer.takesPush() && peer.link().send(message)) {
                listener.transactionsRelayed(TransactionEvent.SENT, unsent.size());
            }
        }
        sentMillis = clock.millis();
        unsent.clear();
        unsentBytes = 0;
    }

    private void postpone(Transaction transaction) {
        if (newer.isEmpty() && older.isEmpty()) {
            timers.after(PERIOD_MILLIS, this::endPeriod);
        }
        newer.add(transaction.id().prefix());
    }

    private void endPeriod() {
        Set<Long> due = older;
        older = newer;
        newer = new LinkedHashSet<>();
        if (!older.isEmpty()) {
            timers.after(PERIOD_MILLIS, this::endPeriod);
        }
        due.forEach(announce::accept);
    }
}
