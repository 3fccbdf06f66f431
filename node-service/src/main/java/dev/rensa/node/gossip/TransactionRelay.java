package dev.rensa.node.gossip;

import dev.rensa.node.chain.block.ChainChange;
import dev.rensa.node.gossip.RelayListener.TransactionEvent;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.node.mempool.TransactionIntake;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Announces new transactions on relay links by eight bytes of their ids, and fetches those that peers announce. Pushing
 * whole transactions would save a round trip. In a mesh, however, a neighbour's announcement often arrives before the
 * push, and the transaction would be transferred twice. {@link ValidatorPush} is the exception. Writer thread only.
 */
public final class TransactionRelay {

    /** How long announcements are batched, which cuts the messages to a hundredth under load. */
    static final long COALESCE_MILLIS = 15;

    /** The pause between announcements to a peer with a backlog or a full link. It allows 20,000 ids per second. */
    static final long CATCH_UP_MILLIS = 250;

    /** How often unanswered requests are checked. */
    static final long SWEEP_MILLIS = 500;

    /** How long a transaction waits before it is announced again, and the shortest pause between such rounds. */
    static final long REPEAT_MILLIS = 10_000;

    private static final Rejection SILENT =
            new Rejection(RejectionReason.TIMED_OUT, "the peer announced transactions but did not deliver them");

    private final Mempool mempool;
    private final TransactionIntake intake;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Timers timers;
    private final RelayListener listener;

    private final Map<NodeKey, RelayPeer> peers = new LinkedHashMap<>();
    private final RelayLinks links;
    private final WantedTransactions requests;
    private final ReceivedTransactions received;
    private final Offers offers;
    private final RecentTransactions young;
    private final ValidatorPush push;
    private final OpenRebuilds rebuilds;
    private final BurstPatience patience;

    private long flushedMillis;
    private long repeatedMillis;
    private boolean flushing;
    private boolean sweeping;

    public TransactionRelay(
            Mempool mempool,
            TransactionIntake intake,
            InstantSource clock,
            RandomGenerator random,
            Timers timers,
            RelayListener listener) {
        long secret = random.nextLong();
        this.mempool = mempool;
        this.intake = intake;
        this.clock = clock;
        this.random = random;
        this.timers = timers;
        this.listener = listener;
        this.links = new RelayLinks(peers.values(), random);
        this.requests = new WantedTransactions(secret);
        this.received =
                new ReceivedTransactions(intake, clock, requests, admissionListener(), mempool.mayHaveAssets(), secret);
        this.offers = new Offers(mempool, secret);
        this.young = new RecentTransactions(secret);
        this.push = new ValidatorPush(peers.values(), clock, timers, listener, this::announceIfWaiting);
        this.patience = new BurstPatience(
                timers,
                () -> peers.keySet().stream()
                        .anyMatch(key -> isDeliveringValidator(key) && requests.askedOf(key) > OpenRebuilds.FEW));
        this.rebuilds = new OpenRebuilds(timers, this::askedOfValidators, patience::mayWaitLonger);
    }

    /** Names the present validators of a quorum network, and this node. */
    public void pushAmong(Supplier<List<PublicKey>> validators, PublicKey self) {
        push.among(validators, self);
    }

    /** P-31: from now on the peer gets what these validators push. */
    public void forwardTo(NodeKey key, List<PublicKey> unreached) {
        RelayPeer peer = peers.get(key);
        if (peer != null) {
            peer.cannotReach(unreached);
        }
    }

    /** Sends what waits for validators now, so that a proposal does not overtake its transactions. */
    public void flushToValidators() {
        push.send();
        for (RelayPeer peer : peers.values()) {
            if (peer.hasMore() && isValidator(peer)) {
                count(TransactionEvent.ANNOUNCED, peer.announceWaiting(offers));
            }
        }
    }

    public OpenRebuilds rebuilds() {
        return rebuilds;
    }

    boolean isValidator(RelayPeer peer) {
        return push.isValidator(peer);
    }

    private boolean isDeliveringValidator(NodeKey key) {
        RelayPeer peer = peers.get(key);
        return peer != null && isValidator(peer) && peer.link().isDelivering();
    }

    private int askedOfValidators() {
        return peers.values().stream()
                .filter(this::isValidator)
                .mapToInt(peer -> requests.askedOf(peer.link().key()))
                .sum();
    }

    public void connected(PeerLink link) {
        peers.put(link.key(), new RelayPeer(link, random.nextLong()));
    }

    public void disconnected(NodeKey key) {
        peers.remove(key);
        requests.disconnected(key);
        askAgain();
        links.choose();
    }

    /**
     * Starts announcing transactions to a peer that is now close to our head, beginning with the mempool. A peer that
     * is far behind would reject them. Idempotent.
     */
    public void peerCaughtUp(NodeKey key) {
        RelayPeer peer = peers.get(key);
        if (peer != null && !peer.isNear()) {
            changing(() -> {
                peer.comesNear();
                links.choose();
            });
        }
    }

    /** The peer wants to relay on this link, or does not any more. */
    public void wanted(PeerLink link, boolean wanted) {
        RelayPeer peer = peers.get(link.key());
        if (peer != null) {
            changing(() -> peer.wants(wanted));
        }
    }

    /** Maintains the relay links and checks for overdue responses. Call it every few seconds. */
    public void tick() {
        long now = clock.millis();
        changing(() -> links.tick(now));
        peers.forEach((key, peer) ->
                requests.heldUp(key, peer.link().isPaused() || peer.link().isDelivering()));
        // No penalty, because the peer's own limits may prevent a response.
        requests.silent(now).forEach(silent -> withPeer(silent, link -> link.disconnect(SILENT)));
    }

    /**
     * Offers transactions that enter the network here.
     *
     * @param whenDone called once with one answer per transaction in the same order, within this call or later
     */
    public void submit(List<Transaction> transactions, Consumer<List<Admission>> whenDone) {
        intake.offer(transactions, admissions -> {
            // No other node can tell the leader of these, so they wait only for the rest of the last batch's pause.
            long delayMillis = Math.clamp(flushedMillis + COALESCE_MILLIS - clock.millis(), 0, COALESCE_MILLIS);
            List<Transaction> accepted = new ArrayList<>(admissions.size());
            for (int i = 0; i < admissions.size(); i++) {
                if (admissions.get(i) instanceof Admission.Pending || admissions.get(i) instanceof Admission.Queued) {
                    requests.settled(transactions.get(i).id().prefix());
                    accepted.add(transactions.get(i));
                }
            }
            push.submitted(accepted);
            accepted.forEach(transaction -> announceToAll(transaction, delayMillis));
            whenDone.accept(admissions);
        });
    }

    /** Handles a peer's transaction announcement. */
    public void announced(PeerLink link, ShortIds ids) {
        RelayPeer peer = peers.get(link.key());
        if (peer == null) {
            return;
        }
        long now = clock.millis();
        ShortIdRequests outgoing = new ShortIdRequests();
        ids.forEach(id -> {
            peer.announced(id);
            if (!offers.isWaiting(id) && !received.isSettled(id)) {
                requests.announced(link.key(), id, now, outgoing);
            }
        });
        send(outgoing);
    }

    /** A peer asks for transactions that were announced to it. */
    public void requested(PeerLink link, ShortIds ids) {
        RelayPeer peer = peers.get(link.key());
        if (peer != null) {
            peer.owe(ids);
            count(TransactionEvent.SENT, peer.answer(offers));
            if (peer.hasMore()) {
                flushIn(CATCH_UP_MILLIS);
            }
        }
    }

    /** A peer does not have what it was asked for. */
    public void gone(PeerLink link, ShortIds ids) {
        long now = clock.millis();
        ShortIdRequests outgoing = new ShortIdRequests();
        if (peers.containsKey(link.key())) {
            ids.forEach(id -> requests.gone(link.key(), id, now, outgoing));
            send(outgoing);
            rebuilds.arrived(List.of());
        }
    }

    /** A peer sends transactions that it also sends to all validators. */
    public void pushed(PeerLink link, List<Transaction> transactions) {
        RelayPeer peer = peers.get(link.key());
        if (peer != null) {
            push.received(peer, transactions);
            received(link, transactions);
        }
    }

    /** A peer sends transactions, asked for or not. */
    public void received(PeerLink link, List<Transaction> transactions) {
        RelayPeer peer = peers.get(link.key());
        if (peer == null) {
            return;
        }
        List<Transaction> unknown = new ArrayList<>(transactions.size());
        for (Transaction transaction : transactions) {
            long id = transaction.id().prefix();
            peer.shares(id);
            requests.delivered(link.key(), id);
            if (!received.isSettled(id) && !mempool.contains(transaction.id())) {
                unknown.add(transaction);
            }
        }
        count(TransactionEvent.RECEIVED, unknown.size());
        count(TransactionEvent.DUPLICATE, transactions.size() - unknown.size());
        received.offer(link.key(), unknown);
        askMore(link.key());
        rebuilds.arrived(unknown);
    }

    /** Transactions that came with a block: the peer has them, but they are wanted until it is connected. */
    void arrivedWithBlock(NodeKey from, List<Transaction> transactions) {
        RelayPeer peer = peers.get(from);
        for (Transaction transaction : transactions) {
            long id = transaction.id().prefix();
            young.add(id, clock.millis());
            if (peer != null) {
                peer.shares(id);
            }
        }
    }

    /** The peer, if compact blocks are sent on its link. */
    @Nullable
    RelayPeer relaying(NodeKey key) {
        RelayPeer peer = peers.get(key);
        return peer != null && peer.relays() ? peer : null;
    }

    /** Whether another peer may send compact blocks. */
    boolean relaysBeside(NodeKey key) {
        return peers.values().stream()
                .anyMatch(peer -> peer.relays() && !peer.link().key().equals(key));
    }

    /** Whether the transaction is so new that peers may not have it. */
    boolean isRecent(long id) {
        return young.contains(id, clock.millis());
    }

    /** Whether the peer probably has the transaction. */
    boolean isKnownTo(RelayPeer peer, long id) {
        return peer.has(id) || push.covers(peer, id);
    }

    /** Visits the mempool and the transactions that are being checked. Returns false if the visitor has stopped. */
    public boolean visitWaiting(Predicate<Transaction> wantsMore) {
        return mempool.visit(wantsMore) && received.visit(wantsMore);
    }

    /** Visits all known transactions, including recently mined ones, until the visitor stops. */
    void visit(Predicate<Transaction> wantsMore) {
        if (visitWaiting(wantsMore)) {
            offers.visit(wantsMore);
        }
    }

    /** Follows the chain: call it after the mempool did. */
    public void chainChanged(ChainChange change) {
        for (Block block : change.connected()) {
            for (Transaction transaction : block.transactions()) {
                received.mined(transaction);
                requests.settled(transaction.id().prefix());
            }
        }
        for (Block block : change.disconnected()) {
            for (Transaction transaction : block.transactions()) {
                received.abandoned(transaction);
                // Peers on other branches may not know the transaction, or only as a part of that block.
                if (mempool.contains(transaction.id())) {
                    peers.values()
                            .forEach(peer -> peer.abandoned(transaction.id().prefix()));
                    announceToAll(transaction, COALESCE_MILLIS);
                }
            }
        }
        if (change.isReorganisation()) {
            received.forgetRefusals();
        }
        received.tryAgain();
        if (!change.connected().isEmpty()) {
            repeatLeftOut(change.connected().getLast());
        }
    }

    /** The maker of the block may have dropped these transactions. They stay old, so no compact block prefills them. */
    private void repeatLeftOut(Block newest) {
        long now = clock.millis();
        if (Math.abs(now - repeatedMillis) < REPEAT_MILLIS) {
            return;
        }
        repeatedMillis = now;
        for (Transaction transaction : mempool.leftOutOf(newest, REPEAT_MILLIS, RelayPeer.MAX_ANNOUNCED, now)) {
            long id = transaction.id().prefix();
            peers.values().forEach(peer -> peer.abandoned(id));
            offers.add(transaction);
            announceIfWaiting(id);
        }
    }

    private ReceivedTransactions.Listener admissionListener() {
        return new ReceivedTransactions.Listener() {
            @Override
            public void taken(Transaction transaction) {
                push.forward(transaction);
                announceToAll(transaction, COALESCE_MILLIS);
            }

            @Override
            public void blame(NodeKey peer, Rejection rejection) {
                withPeer(peer, link -> link.penalise(100, rejection));
            }

            @Override
            public void checked(NodeKey peer) {
                askMore(peer);
            }
        };
    }

    private void withPeer(NodeKey key, Consumer<PeerLink> action) {
        RelayPeer peer = peers.get(key);
        if (peer != null) {
            action.accept(peer.link());
        }
    }

    private void announceToAll(Transaction transaction, long delayMillis) {
        long id = transaction.id().prefix();
        if (offers.wasDropped(transaction)) {
            peers.values().forEach(peer -> peer.abandoned(id));
        }
        offers.add(transaction);
        young.add(id, clock.millis());
        for (RelayPeer peer : peers.values()) {
            if (peer.relays() && !push.covers(peer, id)) {
                peer.announce(id);
                flushIn(delayMillis);
            }
        }
    }

    private void announceIfWaiting(long id) {
        if (offers.isWaiting(id)) {
            peers.values().stream().filter(RelayPeer::relays).forEach(peer -> peer.announce(id));
            flushIn(0);
        }
    }

    /** Applies a change to the links, and starts or stops announcing on those that it affects. */
    private void changing(Runnable change) {
        List<RelayPeer> before =
                peers.values().stream().filter(RelayPeer::relays).toList();
        change.run();
        for (RelayPeer peer : peers.values()) {
            boolean relayed = before.contains(peer);
            if (peer.relays() && !relayed) {
                peer.begin(mempool.walk());
                flushIn(COALESCE_MILLIS);
            } else if (relayed && !peer.relays()) {
                peer.end();
            }
        }
    }

    private void flushIn(long delayMillis) {
        if (!flushing) {
            flushing = true;
            timers.after(delayMillis, this::flush);
        }
    }

    private void flush() {
        flushing = false;
        flushedMillis = clock.millis();
        List<RelayPeer> shuffled = new ArrayList<>(peers.values());
        // The first peer to get an announcement requests first. Rotating the order spreads the load.
        Collections.shuffle(shuffled, random);
        boolean more = false;
        int announced = 0;
        int sent = 0;
        for (RelayPeer peer : shuffled) {
            sent += peer.answer(offers);
            announced += peer.announceWaiting(offers);
            more |= peer.hasMore();
        }
        count(TransactionEvent.ANNOUNCED, announced);
        count(TransactionEvent.SENT, sent);
        if (more) {
            flushIn(CATCH_UP_MILLIS);
        }
    }

    private void askMore(NodeKey key) {
        if (peers.containsKey(key)) {
            ShortIdRequests outgoing = new ShortIdRequests();
            requests.askMore(key, clock.millis(), outgoing);
            send(outgoing);
        }
    }

    private void send(ShortIdRequests outgoing) {
        outgoing.forEach((key, ids) -> {
            RelayPeer peer = peers.get(key);
            for (int from = 0; peer != null && from < ids.length; from += MessageLimits.MAX_TRANSACTIONS) {
                long[] part =
                        Arrays.copyOfRange(ids, from, Math.min(ids.length, from + MessageLimits.MAX_TRANSACTIONS));
                if (peer.link().send(new Message.GetTransactions(ShortIds.of(part)))) {
                    requests.sent(key, clock.millis());
                    count(TransactionEvent.REQUESTED, part.length);
                } else {
                    Arrays.stream(part).forEach(id -> requests.notSent(key, id));
                }
            }
        });
        if (!sweeping && !requests.isEmpty()) {
            sweeping = true;
            timers.after(SWEEP_MILLIS, this::sweep);
        }
    }

    private void sweep() {
        sweeping = false;
        askAgain();
    }

    private void askAgain() {
        ShortIdRequests outgoing = new ShortIdRequests();
        requests.extendDeadlines(clock.millis(), key -> isDeliveringValidator(key) && patience.mayWaitLonger());
        requests.askAgain(clock.millis(), outgoing);
        send(outgoing);
    }

    private void count(TransactionEvent event, int count) {
        if (count > 0) {
            listener.transactionsRelayed(event, count);
        }
    }
}
