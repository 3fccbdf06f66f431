package dev.rensa.node.peer.link;

import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves the requests of each peer in order, off the writer thread. Peers rely on a response to every request. A
 * response is built only when the peer has almost read the previous one. If the link refuses it, it is discarded and
 * built again later, so a peer that does not read costs no memory. Its methods belong to the writer thread.
 */
public final class AnswersInOrder {

    /** Maximum number of waiting requests per peer and kind. An honest peer has fewer open. */
    static final int MAX_WAITING = 8;

    /** Pause before a peer that has not read its last answer yet is checked again. */
    static final long RETRY_MILLIS = 20;

    /** The delay before rebuilding a response that the link refused. It limits wasted work. */
    static final long REFUSED_MILLIS = 100;

    /** The next response is queued when the link holds at most this many bytes, so that the link stays busy. */
    static final long LINK_LOW_BYTES = 256 << 10;

    /** Nothing is added to a response of this length. So a slow line shows progress, and votes do not wait long. */
    public static final int FILL_BYTES = 256 << 10;

    private final Timers timers;
    private final Worker worker;
    private final Answerer answerer;
    private final Map<NodeKey, Requester> requesters = new HashMap<>();

    /** Builds responses. */
    @FunctionalInterface
    public interface Answerer {
        /** Builds the response off the writer thread. Returns empty if no response should be sent. */
        Optional<Message> answer(PeerLink link, Message request);
    }

    /** Runs the work of building responses, and calls back on the writer thread. */
    @FunctionalInterface
    public interface Worker {
        void compute(Supplier<Boolean> work, Consumer<Boolean> whenDone);
    }

    /** A peer whose requests are not all answered, or that has not read the last answer. */
    private static final class Requester {
        private final PeerLink link;
        private final Deque<Message> requests = new ArrayDeque<>();
        private boolean busy;

        /** Whether the link refused the last response. It is rebuilt only when there may be room. */
        private boolean refused;

        Requester(PeerLink link) {
            this.link = link;
        }
    }

    public AnswersInOrder(Timers timers, Worker worker, Answerer answerer) {
        this.timers = timers;
        this.worker = worker;
        this.answerer = answerer;
    }

    public void disconnected(NodeKey key) {
        requesters.remove(key);
    }

    /**
     * Answers a request in order, once the link has capacity.
     *
     * @param alike selects the peer's requests that share a limit with this one
     * @return false if {@link #MAX_WAITING} of those wait already
     */
    public boolean offer(PeerLink link, Message request, Predicate<Message> alike) {
        Requester requester = requesters.computeIfAbsent(link.key(), _ -> new Requester(link));
        if (requester.requests.stream().filter(alike).count() >= MAX_WAITING) {
            return false;
        }
        requester.requests.add(request);
        if (!requester.busy) {
            serve(requester);
        }
        return true;
    }

    /** Disconnects a peer that has more open requests than an honest peer would. */
    public static void refuse(PeerLink link) {
        link.disconnect(
                new Rejection(RejectionReason.UNEXPECTED_MESSAGE, "the peer sent too many concurrent requests"));
    }

    private void serve(Requester requester) {
        requester.busy = false;
        if (requesters.get(requester.link.key()) != requester) {
            return;
        }
        if (requester.link.queuedBytes() > LINK_LOW_BYTES) {
            retry(requester, RETRY_MILLIS);
            return;
        }
        if (requester.refused && !requester.link.hasRoomForAnswers()) {
            retry(requester, REFUSED_MILLIS);
            return;
        }

        Message request = requester.requests.peek();
        if (request == null) {
            requesters.remove(requester.link.key());
            return;
        }

        requester.busy = true;
        worker.compute(() -> answer(requester.link, request), isSent -> served(requester, isSent));
    }

    /** Runs off the writer thread. Returns false if the link has refused the response. */
    private boolean answer(PeerLink link, Message request) {
        return answerer.answer(link, request).map(link::send).orElse(true);
    }

    private void served(Requester requester, boolean isSent) {
        if (requesters.get(requester.link.key()) != requester) {
            return;
        }
        requester.refused = !isSent;
        if (!isSent) {
            retry(requester, REFUSED_MILLIS);
            return;
        }
        requester.requests.poll();

        serve(requester);
    }

    private void retry(Requester requester, long pauseMillis) {
        requester.busy = true;
        timers.after(pauseMillis, () -> serve(requester));
    }
}
