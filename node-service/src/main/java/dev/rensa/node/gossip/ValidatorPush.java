package dev.rensa.node.gossip;

import dev.rensa.node.gossip.RelayListener.TransactionEvent;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.link.WakeUps;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * P-28: a validator sends the transactions of its clients to the connected validators without a request. Validators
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
    private final Map<RelayPeer, Batch> unsent = new LinkedHashMap<>();

    private Supplier<List<PublicKey>> validators = List::of;
    private PublicKey self = PublicKey.ZERO;

    /** Who has pushed each id in this period. The validators' rate limits bound their number. */
    private Map<Long, PublicKey> newer = new LinkedHashMap<>();

    private Map<Long, PublicKey> older = new LinkedHashMap<>();
    private int unsentBytes;
    private long sentMillis;
    private Timers.Cancellable timer = () -> {};

    /** The next push to one validator. */
    private static final class Batch {
        private final List<Transaction> transactions = new ArrayList<>();
        private int bytes;
    }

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

    /** Pushes accepted transactions of clients, if they are few. */
    void submitted(List<Transaction> accepted) {
        List<RelayPeer> receivers = receivers();
        if (receivers.isEmpty()) {
            return;
        }
        List<Transaction> fresh =
                accepted.stream().filter(it -> !isPushed(it.id().prefix())).toList();
        int bytes = unsentBytes + fresh.stream().mapToInt(Transaction::size).sum();
        if (fresh.isEmpty() || bytes > Math.min(MessageLimits.MAX_PUSHED_BYTES, MAX_UPLOAD_BYTES / receivers.size())) {
            return;
        }
        unsentBytes = bytes;
        for (Transaction transaction : fresh) {
            receivers.forEach(peer -> queue(peer, transaction));
            postpone(transaction, self);
        }
    }

    /** P-31: passes a pushed and verified transaction to the validators that its sender cannot reach. */
    void forward(Transaction transaction) {
        long id = transaction.id().prefix();
        PublicKey sender = newer.containsKey(id) ? newer.get(id) : older.get(id);
        if (sender == null) {
            return;
        }
        for (RelayPeer peer : peers) {
            if (!peer.reaches(sender) && isReceiver(peer) && !peer.has(id)) {
                queue(peer, transaction);
            }
        }
    }

    /** What does not fit is announced when its postponement ends. */
    private void queue(RelayPeer peer, Transaction transaction) {
        if (unsent.isEmpty()) {
            timer = timers.after(Math.clamp(sentMillis + PAUSE_MILLIS - clock.millis(), 0, PAUSE_MILLIS), this::send);
        }
        Batch batch = unsent.computeIfAbsent(peer, _ -> new Batch());
        if (batch.bytes + transaction.size() <= MessageLimits.MAX_PUSHED_BYTES) {
            batch.transactions.add(transaction);
            batch.bytes += transaction.size();
        }
    }

    /** Only a validator is believed to have reached all validators. */
    void received(RelayPeer from, List<Transaction> transactions) {
        if (isValidator(from)) {
            transactions.forEach(
                    transaction -> postpone(transaction, from.link().key().key()));
        }
    }

    /** Whether a recent push has probably brought this transaction to the peer. */
    boolean covers(RelayPeer peer, long id) {
        return isPushed(id) && isReceiver(peer);
    }

    private boolean isPushed(long id) {
        return newer.containsKey(id) || older.containsKey(id);
    }

    boolean isValidator(RelayPeer peer) {
        return validators.get().contains(peer.link().key().key());
    }

    private boolean isReceiver(RelayPeer peer) {
        return isValidator(peer) && peer.takesPush();
    }

    private List<RelayPeer> receivers() {
        return validators.get().contains(self)
                ? peers.stream().filter(this::isReceiver).toList()
                : List.of();
    }

    /** Sends what waits. */
    void send() {
        if (unsent.isEmpty()) {
            return;
        }
        timer.cancel();
        WakeUps.together(() -> unsent.forEach(this::send));
        sentMillis = clock.millis();
        unsent.clear();
        unsentBytes = 0;
    }

    private void send(RelayPeer peer, Batch batch) {
        if (peer.link().send(new Message.PushedTransactions(batch.transactions))) {
            listener.transactionsRelayed(TransactionEvent.SENT, batch.transactions.size());
        }
    }

    private void postpone(Transaction transaction, PublicKey sender) {
        if (newer.isEmpty() && older.isEmpty()) {
            timers.after(PERIOD_MILLIS, this::endPeriod);
        }
        newer.putIfAbsent(transaction.id().prefix(), sender);
    }

    private void endPeriod() {
        Set<Long> due = older.keySet();
        older = newer;
        newer = new LinkedHashMap<>();
        if (!older.isEmpty()) {
            timers.after(PERIOD_MILLIS, this::endPeriod);
        }
        due.forEach(announce::accept);
    }
}
