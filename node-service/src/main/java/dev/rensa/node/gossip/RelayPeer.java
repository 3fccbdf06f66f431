package dev.rensa.node.gossip;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.peer.message.ShortIds;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * The relay state of one peer: which transactions it has, which were announced to it, and which it is waiting for.
 * Writer thread only.
 */
final class RelayPeer {

    /**
     * Ids that the peer has or that were announced to it. The limit covers several seconds at full load and needs 2 MB.
     */
    static final int MAX_KNOWN = 65_536;

    /** Ids that wait to be announced; the oldest are dropped if the peer is too slow. */
    static final int MAX_WAITING = 65_536;

    /** Requests that wait for room on the link: twice what an honest peer may have outstanding. */
    static final int MAX_OWED = 2 * WantedTransactions.MAX_QUOTA;

    /** Maximum number of ids of one announcement. */
    static final int MAX_ANNOUNCED = MessageLimits.MAX_TRANSACTIONS;

    /** Maximum number of transactions of one message. */
    static final int MAX_SENT = MessageLimits.MAX_TRANSACTIONS;

    /** Bytes at which a message of transactions is closed: small enough not to hold up blocks after it. */
    static final int MAX_SENT_BYTES = 1 << 20;

    /**
     * More transactions are queued only while the link holds at most this many bytes. The rest waits for the next
     * round.
     */
    static final long LINK_BUSY_BYTES = 4L << 20;

    private final PeerLink link;

    /** Transactions that the peer announced, sent or received. */
    private final RecentIds has;

    /** Transactions that were or will soon be announced to the peer. */
    private final RecentIds told;

    private final ShortIdQueue waiting = new ShortIdQueue(MAX_WAITING);
    private final ShortIdQueue owed = new ShortIdQueue(MAX_OWED);

    /** Transactions that were in the mempool when relaying began and are not announced yet. */
    private Iterator<Transaction> backlog = Collections.emptyIterator();

    /** P-31: the validators to which the peer has no link. */
    private List<PublicKey> unreached = List.of();

    private boolean near;
    private boolean chosen;
    private boolean wanted;
    private boolean announcedChosen;

    RelayPeer(PeerLink link, long secret) {
        this.link = link;
        this.has = new RecentIds(MAX_KNOWN, secret);
        this.told = new RecentIds(MAX_KNOWN, secret);
    }

    PeerLink link() {
        return link;
    }

    /** Whether it is near enough to our head to make use of transactions. */
    boolean isNear() {
        return near;
    }

    void comesNear() {
        near = true;
    }

    /** Whether it is near, and its link is fast enough that they delay no votes. */
    boolean takesPush() {
        return near && link.queuedBytes() <= MessageLimits.MAX_PUSHED_BYTES;
    }

    void cannotReach(List<PublicKey> validators) {
        unreached = validators;
    }

    boolean reaches(PublicKey validator) {
        return !unreached.contains(validator);
    }

    /** Whether we chose this link to relay on. */
    boolean isChosen() {
        return chosen;
    }

    void choose(boolean newChosen) {
        chosen = newChosen;
    }

    /** Whether the peer chose this link. */
    void wants(boolean newWanted) {
        wanted = newWanted;
    }

    /** Whether transactions are announced and compact blocks sent on this link: either side may ask for it. */
    boolean relays() {
        return near && (chosen || wanted);
    }

    /** Lets the peer know whether it was chosen, if it does not yet. */
    void announceWhetherChosen() {
        if (chosen != announcedChosen && link.send(new Message.WantRelay(chosen))) {
            announcedChosen = chosen;
        }
    }

    /** Starts announcing, beginning with the content of the mempool. */
    void begin(Iterator<Transaction> mempool) {
        backlog = mempool;
    }

    void end() {
        backlog = Collections.emptyIterator();
        waiting.drop(waiting.size());
    }

    boolean has(long id) {
        return has.contains(id);
    }

    /** Records that the peer announced this transaction. */
    void announced(long id) {
        has.add(id);
    }

    /** The transaction travelled on this link, whichever way: each side knows that the other has it. */
    void shares(long id) {
        has.add(id);
        told.add(id);
    }

    /** The peer may have lost the transaction, because it was in an abandoned block, replaced, or invalid for a while. */
    void abandoned(long id) {
        has.remove(id);
        told.remove(id);
    }

    /**
     * Queues an id for the next announcement, unless it was queued before. A peer that announced the id gets it too, so
     * that it does not prefill that transaction in a block.
     */
    void announce(long id) {
        if (told.add(id)) {
            waiting.add(id);
        }
    }

    /** Sends one announcement; returns the ids in it. */
    int announceWaiting(Offers offers) {
        while (waiting.size() < MAX_ANNOUNCED && backlog.hasNext()) {
            Transaction transaction = backlog.next();
            offers.add(transaction);
            announce(transaction.id().prefix());
        }
        int taken = Math.min(waiting.size(), MAX_ANNOUNCED);
        long[] ids = new long[taken];
        int count = 0;
        for (int i = 0; i < taken; i++) {
            long id = waiting.get(i);
            if (offers.isWaiting(id)) {
                ids[count++] = id;
            }
        }
        if (count > 0 && !link.send(new Message.AnnounceTransactions(ShortIds.of(ids, count)))) {
            return 0;
        }
        waiting.drop(taken);
        return count;
    }

    void owe(ShortIds ids) {
        ids.forEach(owed::add);
    }

    /** Sends requested transactions until the link is full. Returns the transactions that were sent. */
    int answer(Offers offers) {
        int sent = 0;
        while (!owed.isEmpty() && link.queuedBytes() <= LINK_BUSY_BYTES) {
            List<Transaction> found = new ArrayList<>();
            long[] gone = new long[Math.min(owed.size(), MAX_SENT)];
            int goneCount = 0;
            int taken = 0;
            for (int bytes = 0; taken < gone.length && bytes < MAX_SENT_BYTES; taken++) {
                long id = owed.get(taken);
                Transaction transaction = has.contains(id) ? null : offers.find(id);
                if (transaction == null) {
                    gone[goneCount++] = id;
                } else {
                    found.add(transaction);
                    bytes += transaction.size();
                }
            }
            // Report missing transactions first. If the rest cannot be sent, repeating that report is harmless.
            if ((goneCount > 0 && !link.send(new Message.TransactionsGone(ShortIds.of(gone, goneCount))))
                    || (!found.isEmpty() && !link.send(new Message.Transactions(found)))) {
                return sent;
            }
            found.forEach(transaction -> shares(transaction.id().prefix()));
            owed.drop(taken);
            sent += found.size();
        }
        return sent;
    }

    /** Whether there is more to send than the last messages held. */
    boolean hasMore() {
        return !waiting.isEmpty() || !owed.isEmpty() || backlog.hasNext();
    }
}
