package dev.rensa.node.sync;

import dev.rensa.node.chain.HeaderBranch;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.peer.link.AnswersInOrder;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.PendingRequest;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.limit.BoundedMap;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sync state of one peer. Peers answer every request in order, possibly late. A timed-out request therefore stays
 * open, so a late response can be matched and an unresponsive peer gets no more requests. Writer thread only.
 */
final class SyncPeer {

    /** Maximum number of requests for bodies that are open at a peer: one on its way while the other is answered. */
    static final int MAX_BODY_REQUESTS = 2;

    /** Only the sender knows the size of an answer, so every answer gets the time for at least so many bytes. */
    private static final long LARGE_ANSWER_BYTES = 1 << 20;

    /** Bodies that a peer was found to lack; the oldest are forgotten. */
    static final int MAX_LACKING = 1_024;

    /**
     * The order in which peers are asked for bodies. Those that deliver come first, by speed. The others take turns, and a
     * new key gains nothing.
     */
    static final Comparator<SyncPeer> BEST_FIRST = Comparator.<SyncPeer>comparingLong(peer -> -peer.bytesPerSecond)
            .thenComparingLong(peer -> peer.failedMillis);

    private final PeerLink link;

    private final Deque<BodyRequest> bodyRequests = new ArrayDeque<>();
    private final Map<BlockHash, Long> lackingUntil = BoundedMap.fifo(MAX_LACKING);

    private BlockHash tip;
    private long height;
    private Work work;
    private boolean distrusted;

    /** When it last failed to deliver bodies completely and in time; when it connected, if never. */
    private long failedMillis;

    /** The open request for headers, if any. */
    @Nullable
    HeaderRequest headerRequest;

    /** The peer's header branch, while it has too little work to be stored. */
    @Nullable
    HeaderProof headerProof;

    /** The stored header with which its last answer ended, if more must follow. */
    @Nullable
    BlockEntry lastHeader;

    /** Since when it is asked for headers without a break, each answer a whole page further; else the greatest long. */
    long downloadSinceMillis = Long.MAX_VALUE;

    /** Whether the open request for headers was made before the chain began at a checkpoint. */
    private boolean isRequestOutdated;

    /** The end of the backoff, after which the peer may be asked for headers again. */
    long headersNotBeforeMillis;

    /** The {@linkplain SharedLine line time} at which the answer to its oldest request for bodies could begin. */
    long answerBeganMillis;

    /** The line time that it needs for a large answer, judged by its last long one; -1 before the first. */
    private long answerMillis = -1;

    /** Bytes of bodies per second, of the last answers; 0 before the first and after a failure. */
    private long bytesPerSecond;

    /**
     * A request for headers.
     *
     * @param tip what the peer claimed to have when it was asked, and its work
     * @param knownHeight that of this node's best header at that time
     * @param unstoredHeight the greatest height of an unstored branch at that time
     */
    record HeaderRequest(
            BlockHash tip,
            Work work,
            long knownHeight,
            long unstoredHeight,
            long sentMillis,
            Timers.Cancellable timeout) {}

    /**
     * Headers that are downloaded twice: first to see that they lead to enough work, then to store them.
     *
     * @param storing whether this is the second time
     * @param passed milestones of the branch that the second time has passed
     */
    record HeaderProof(HeaderBranch branch, boolean storing, int passed) {

        /** The header after which the peer continues. */
        BlockHash position() {
            if (!storing) {
                return branch.tip();
            }
            return passed == 0 ? branch.fork() : branch.milestones().get(passed - 1);
        }
    }

    /** A request for bodies. */
    static final class BodyRequest extends PendingRequest {
        final SyncPeer peer;
        final Set<BlockHash> hashes;
        final long expectedBytes;
        boolean released;

        /** Takes the hashes in request order, and the estimated size of their bodies. */
        BodyRequest(SyncPeer peer, Message.GetBodies message, long expectedBytes, long sentMillis) {
            super(message, sentMillis);
            this.peer = peer;
            this.hashes = new LinkedHashSet<>(message.hashes());
            this.expectedBytes = expectedBytes;
        }
    }

    SyncPeer(PeerLink link, long connectedMillis) {
        PeerInfo info = link.info();
        this.link = link;
        this.failedMillis = connectedMillis;
        this.tip = info.tip();
        this.height = info.height();
        this.work = info.work();
    }

    PeerLink link() {
        return link;
    }

    BlockHash tip() {
        return tip;
    }

    long height() {
        return height;
    }

    /** Cumulative work of its tip. */
    Work work() {
        return work;
    }

    /** The chain has begun at a checkpoint, so earlier answers say nothing about the next. */
    void forgetHeaders() {
        isRequestOutdated = headerRequest != null;
        headerProof = null;
        lastHeader = null;
        headersNotBeforeMillis = 0;
        downloadSinceMillis = Long.MAX_VALUE;
        trust();
    }

    /** Ends the open request for headers if it is outdated, and returns whether it was. */
    boolean dropsOutdatedAnswer() {
        HeaderRequest request = headerRequest;
        if (request == null || !isRequestOutdated) {
            return false;
        }
        request.timeout().cancel();
        headerRequest = null;
        isRequestOutdated = false;
        return true;
    }

    PeerTip status() {
        return new PeerTip(link, height, tip, work);
    }

    /** Records that the peer announced an unknown tip. */
    void claims(BlockHash newTip, long newHeight, Work newWork) {
        moveTo(newTip, newHeight, newWork);
    }

    /** Records that the peer's tip is in the header tree. */
    void proves(BlockEntry entry) {
        moveTo(entry.hash(), entry.header().height(), entry.work());
    }

    private void moveTo(BlockHash newTip, long newHeight, Work newWork) {
        if (!tip.equals(newTip)) {
            lackingUntil.clear();
        }
        tip = newTip;
        height = newHeight;
        work = newWork;
    }

    /**
     * Ignores the peer's claims until it proves one, because it did not respond or its response did not confirm them.
     */
    void distrust() {
        distrusted = true;
        downloadSinceMillis = Long.MAX_VALUE;
    }

    void trust() {
        distrusted = false;
    }

    boolean isDistrusted() {
        return distrusted;
    }

    Deque<BodyRequest> bodyRequests() {
        return bodyRequests;
    }

    /** Whether it can be asked for bodies now. */
    boolean isFree() {
        return bodyRequests.size() < MAX_BODY_REQUESTS;
    }

    /** Whether it has not answered for so long that it is not waited for. */
    boolean isStalled() {
        BodyRequest oldest = bodyRequests.peekFirst();
        return oldest != null && oldest.isExpired();
    }

    long answerMillis() {
        return answerMillis;
    }

    boolean owes(BlockHash body) {
        return bodyRequests.stream().anyMatch(request -> request.hashes.contains(body));
    }

    /** Puts the peer behind all others, because an answer was late or incomplete. */
    void failed(long nowMillis) {
        bytesPerSecond = 0;
        failedMillis = nowMillis;
    }

    /** Records the size of a response, and its duration in line time. */
    void noteSpeed(long bytes, long elapsedMillis) {
        long speed = bytes * 1_000 / Math.max(1, elapsedMillis);
        bytesPerSecond = bytesPerSecond == 0 ? speed : (3 * bytesPerSecond + speed) / 4;
        if (bytes >= AnswersInOrder.FILL_BYTES / 2) {
            answerMillis = elapsedMillis * Math.max(bytes, LARGE_ANSWER_BYTES) / bytes;
        }
    }

    /** As far as we know, it has this body. */
    boolean mayHave(BlockEntry entry, long nowMillis) {
        Long until = lackingUntil.get(entry.hash());
        return entry.work().compareTo(work) <= 0 && (until == null || nowMillis >= until);
    }

    void lacks(BlockHash hash, long untilMillis) {
        lackingUntil.put(hash, untilMillis);
    }

    /** The time of the peer's unanswered request; {@link Long#MAX_VALUE} if there is none. */
    long oldestRequestMillis() {
        BodyRequest oldest = bodyRequests.peekFirst();
        long bodies = oldest == null ? Long.MAX_VALUE : oldest.sentMillis();
        return headerRequest == null ? bodies : Math.min(bodies, headerRequest.sentMillis());
    }

    boolean ask(Message message) {
        return link.send(message);
    }
}
