package dev.rensa.node.gossip;

import dev.rensa.node.peer.message.NodeKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which announced transactions are wanted, which peers have them and which peer was asked. Each is requested
 * from one peer at a time. After {@link #TIMEOUT_MILLIS} the next announcer is asked, and the slow peer gets fewer
 * requests. Every peer has a guaranteed share. Writer thread only.
 */
final class WantedTransactions {

    /** How long a peer may take to deliver: many round trips of any network this runs on. */
    static final long TIMEOUT_MILLIS = 2_000;

    /**
     * How long a peer with an open request may be silent before it is disconnected. No honest peer pauses that long.
     */
    static final long SILENCE_MILLIS = 20_000;

    /**
     * Maximum number of ids that are remembered as wanted, 15 MB; announcements beyond it count only within a peer's
     * guaranteed share.
     */
    static final int MAX_WANTED = 100_000;

    /** Maximum number that one peer announced. */
    static final int MAX_WANTED_PER_PEER = 20_000;

    /** The number of ids guaranteed to each peer, regardless of what others announce. */
    static final int GUARANTEED_WANTED_PER_PEER = 1_000;

    /**
     * Maximum number of transactions that are requested and not yet received: a second's worth of signature checks on
     * one core.
     */
    static final int MAX_ASKED = 30_000;

    /** Maximum number that are asked of one peer, or came from it and are being checked. */
    static final int MAX_QUOTA = 10_000;

    /** The smallest quota of a peer that does not deliver. It is enough to notice when the peer recovers. */
    static final int MIN_QUOTA = 16;

    /** The number of requests guaranteed to each peer, regardless of requests to others. */
    static final int GUARANTEED_ASKED_PER_PEER = 250;

    /** Maximum number of announcers that are remembered for one transaction. */
    static final int MAX_ANNOUNCERS = 8;

    private final ShortIdMap<Wanted> wanted;
    private final Map<NodeKey, Announcer> announcers = new LinkedHashMap<>();
    private int asked;

    private static final class Wanted {
        private final long id;
        private final List<Announcer> announcers = new ArrayList<>(2);
        private @Nullable Announcer askedOf;
        private long deadlineMillis;

        Wanted(long id) {
            this.id = id;
        }
    }

    WantedTransactions(long secret) {
        this.wanted = new ShortIdMap<>(secret);
    }

    /** Records that a peer has an unknown transaction, and requests it if the limits allow. */
    void announced(NodeKey peer, long id, long nowMillis, ShortIdRequests requests) {
        Announcer announcer = announcer(peer);
        Wanted entry = wanted.get(id);
        if (announcer.wanted >= MAX_WANTED_PER_PEER) {
            return;
        }
        if (entry == null) {
            if (wanted.size() >= MAX_WANTED && announcer.wanted >= GUARANTEED_WANTED_PER_PEER) {
                return;
            }
            entry = new Wanted(id);
            wanted.put(id, entry);
        }
        if (entry.announcers.size() >= MAX_ANNOUNCERS
                || entry.askedOf == announcer
                || entry.announcers.contains(announcer)) {
            return;
        }
        entry.announcers.add(announcer);
        announcer.wanted++;
        if (entry.askedOf == null && !ask(entry, nowMillis, requests)) {
            announcer.unasked.add(id);
        }
    }

    /** Records that a transaction has arrived or is no longer wanted. */
    void settled(long id) {
        Wanted entry = wanted.remove(id);
        if (entry != null) {
            release(entry);
            entry.announcers.forEach(announcer -> announcer.wanted--);
        }
    }

    /** A peer delivered it. */
    void delivered(NodeKey peer, long id) {
        Announcer announcer = announcer(peer);
        announcer.heard();
        Wanted entry = wanted.get(id);
        if (entry != null && entry.askedOf == announcer) {
            announcer.delivered();
        }
        settled(id);
    }

    /** The peer does not have it any more: the next one is asked. */
    void gone(NodeKey peer, long id, long nowMillis, ShortIdRequests requests) {
        Announcer announcer = announcer(peer);
        announcer.heard();
        Wanted entry = wanted.get(id);
        if (entry != null && entry.askedOf == announcer) {
            release(entry);
            askOrForget(entry, nowMillis, requests);
        }
    }

    /** Requests the transactions that were waiting for free quota. */
    void askMore(NodeKey peer, long nowMillis, ShortIdRequests requests) {
        Announcer announcer = announcer(peer);
        while (!announcer.unasked.isEmpty() && announcer.hasRoom(asked)) {
            Wanted entry = wanted.get(announcer.unasked.removeFirst());
            if (entry != null && entry.askedOf == null) {
                ask(entry, nowMillis, requests);
            }
        }
    }

    /** A request is on its way. */
    void sent(NodeKey peer, long nowMillis) {
        announcer(peer).requestSent(nowMillis);
    }

    /** A request could not be sent. The peer is not at fault and is asked again in the next round. */
    void notSent(NodeKey peer, long id) {
        Announcer announcer = announcer(peer);
        Wanted entry = wanted.get(id);
        if (entry != null && entry.askedOf == announcer) {
            release(entry);
            entry.announcers.add(announcer);
            announcer.wanted++;
        }
    }

    /** Gives the overdue requests to some peers another timeout. */
    void extendDeadlines(long nowMillis, Predicate<NodeKey> mayTakeLonger) {
        Map<NodeKey, Boolean> decided = new HashMap<>();
        wanted.forEachValue(entry -> {
            Announcer late = entry.askedOf;
            if (late != null
                    && nowMillis >= entry.deadlineMillis
                    && decided.computeIfAbsent(late.key(), mayTakeLonger::test)) {
                entry.deadlineMillis = nowMillis + TIMEOUT_MILLIS;
            }
        });
    }

    /** Gives up on peers that did not deliver in time, and chooses which peer to ask next. */
    void askAgain(long nowMillis, ShortIdRequests requests) {
        List<Wanted> open = new ArrayList<>();
        wanted.forEachValue(entry -> {
            if (entry.askedOf == null || nowMillis >= entry.deadlineMillis) {
                open.add(entry);
            }
        });
        Set<Announcer> late = new HashSet<>();
        for (Wanted entry : open) {
            if (entry.askedOf != null) {
                late.add(entry.askedOf);
                release(entry);
            }
        }
        late.forEach(announcer -> announcer.missedADeadline(nowMillis));
        open.forEach(entry -> askOrForget(entry, nowMillis, requests));
    }

    /** A peer's silence is ignored while this node has paused reading from it, or its line is busy. */
    void heldUp(NodeKey peer, boolean unread) {
        if (unread) {
            announcer(peer).heard();
        }
    }

    /** Peers that have owed an answer for too long, each returned once. */
    List<NodeKey> silent(long nowMillis) {
        return announcers.values().stream()
                .filter(announcer -> announcer.isSilent(nowMillis))
                .map(Announcer::key)
                .toList();
    }

    /** Releases this peer's open requests for other peers. */
    void disconnected(NodeKey peer) {
        Announcer gone = announcers.remove(peer);
        if (gone != null) {
            wanted.forEachValue(entry -> {
                entry.announcers.remove(gone);
                if (entry.askedOf == gone) {
                    release(entry);
                }
            });
        }
    }

    /** Counts a peer's transactions that are being checked. They use the same quota as requested ones. */
    void checking(NodeKey peer, int more) {
        Announcer announcer = announcers.get(peer);
        if (announcer != null) {
            announcer.checking = Math.max(0, announcer.checking + more);
        }
    }

    /** How many of a peer's transactions are being checked. */
    int checkingOf(NodeKey peer) {
        return announcer(peer).checking;
    }

    /** How many transactions a peer was asked for and has not delivered. */
    int askedOf(NodeKey peer) {
        return announcer(peer).asked;
    }

    boolean isEmpty() {
        return wanted.isEmpty();
    }

    private Announcer announcer(NodeKey peer) {
        return announcers.computeIfAbsent(peer, Announcer::new);
    }

    private void askOrForget(Wanted entry, long nowMillis, ShortIdRequests requests) {
        if (entry.announcers.isEmpty()) {
            wanted.remove(entry.id);
        } else {
            ask(entry, nowMillis, requests);
        }
    }

    /** Requests from the most reliable announcer with free quota. Returns false if none has free quota. */
    private boolean ask(Wanted entry, long nowMillis, ShortIdRequests requests) {
        Announcer best = null;
        for (Announcer announcer : entry.announcers) {
            if (announcer.hasRoom(asked) && (best == null || announcer.quota > best.quota)) {
                best = announcer;
            }
        }
        if (best == null) {
            return false;
        }
        entry.announcers.remove(best);
        entry.askedOf = best;
        entry.deadlineMillis = nowMillis + TIMEOUT_MILLIS;
        best.asked++;
        asked++;
        requests.add(best.key(), entry.id);
        return true;
    }

    /** Marks the transaction as not requested. */
    private void release(Wanted entry) {
        Announcer before = entry.askedOf;
        if (before != null) {
            entry.askedOf = null;
            before.asked--;
            before.wanted--;
            asked--;
        }
    }
}
