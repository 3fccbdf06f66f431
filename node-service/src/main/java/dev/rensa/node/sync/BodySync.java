package dev.rensa.node.sync;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.UncheckedBlock;
import dev.rensa.node.peer.link.AnswersInOrder;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.EncodedBody;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.sync.SyncPeer.BodyRequest;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Fault;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Fetches missing bodies from all peers in parallel, lowest first. A peer's share depends on its speed. A slow, stalled
 * or dishonest peer only costs time, because its requests go to other peers. Writer thread only.
 */
final class BodySync {

    /** How long a peer may deliver nothing before others are asked. */
    static final long TIMEOUT_MILLIS = 3_000;

    /** After this time, the lowest missing body is also requested from another peer. */
    static final long OVERTAKE_MILLIS = 500;

    /** The same while its peer delivers, and for the first answer, which follows the headers of all peers. */
    private static final long OVERTAKE_DELIVERY_MILLIS = 2_000;

    /** The same if the speed of the other peer is unknown. Only a trial tells a slow peer from a slow line. */
    private static final long UNTRIED_MILLIS = 8_000;

    /** Bytes of bodies that are being checked; meanwhile no more are asked for. A few seconds of work for two cores. */
    static final long MAX_CHECKING_BYTES = 16L << 20;

    /** Estimated bytes of bodies that are requested and not yet received. */
    static final long MAX_IN_FLIGHT_BYTES = 32L << 20;

    /** Small bodies are checked together up to this many bytes, which is about ten milliseconds of work. */
    static final int GROUP_BYTES = 64 << 10;

    /** Pause before a peer is asked again for a body that it did not have or that was wrong. */
    static final long LACKING_MILLIS = 30_000;

    /** The size of an empty body on the wire. */
    private static final long MIN_USUAL_BYTES = 256;

    /** The first request is short, because a peer may answer with up to 8 MiB at once. */
    private static final long FIRST_USUAL_BYTES = 8 << 10;

    private final Chain chain;
    private final InstantSource clock;
    private final Timers timers;
    private final BlockIntake intake;
    private final Predicate<BlockHash> comingOtherwise;
    private final SyncListener listener;
    private final FetchWindow window;
    private final SharedLine line;
    private final Collection<SyncPeer> peers;

    /** Bodies that were asked for, with the request that we wait for. */
    private final Map<BlockHash, BodyRequest> inFlight = new HashMap<>();

    /** Bodies that are being checked, with their sizes. */
    private final Map<BlockHash, Integer> checking = new HashMap<>();

    private long inFlightBytes;
    private long checkingBytes;

    /** The size of recent bodies. It only divides the work among requests, and no peer is judged by it. */
    private long usualBytes = FIRST_USUAL_BYTES;

    private boolean hasAnyAnswer;
    private boolean recheckScheduled;

    BodySync(
            Chain chain,
            InstantSource clock,
            Timers timers,
            BlockIntake intake,
            Predicate<BlockHash> comingOtherwise,
            SyncListener listener,
            Collection<SyncPeer> peers) {
        this.chain = chain;
        this.clock = clock;
        this.timers = timers;
        this.intake = intake;
        this.comingOtherwise = comingOtherwise;
        this.listener = listener;
        this.window = new FetchWindow(chain, clock);
        this.line = new SharedLine(clock, peers);
        this.peers = peers;
    }

    /** Bytes of bodies that were received and are not validated yet. */
    long checkingBytes() {
        return checkingBytes;
    }

    void disconnected(SyncPeer peer) {
        List<BodyRequest> open = List.copyOf(peer.bodyRequests());
        peer.bodyRequests().clear();
        open.forEach(this::release);
    }

    /** Sends requests to every peer with free capacity. */
    void ask() {
        if (checkingBytes >= MAX_CHECKING_BYTES) {
            return;
        }
        List<SyncPeer> free = new ArrayList<>(peers.stream()
                .filter(peer -> peer.isFree() && !peer.isStalled())
                .toList());
        if (free.isEmpty()) {
            return;
        }
        // The fastest first: they take the lowest bodies, which all others wait for.
        free.sort(SyncPeer.BEST_FIRST);
        window.refresh(peers, this::isObtainable, hash -> inFlight.containsKey(hash) || checking.containsKey(hash));
        overtake(free);
        for (SyncPeer peer : free) {
            while (peer.isFree() && inFlightBytes < MAX_IN_FLIGHT_BYTES && askPeer(peer)) {
                // A second request keeps the peer busy while the first answer is on its way.
            }
        }
        if (!inFlight.isEmpty()) {
            recheckAfter(OVERTAKE_MILLIS);
        }
    }

    /** A peer answers, possibly late and possibly in part. */
    void received(SyncPeer peer, List<EncodedBody> bodies) {
        long tookMillis = line.millis() - peer.answerBeganMillis;
        BodyRequest request = peer.bodyRequests().pollFirst();
        if (request == null) {
            peer.link()
                    .penalise(
                            10,
                            new Rejection(
                                    RejectionReason.UNEXPECTED_MESSAGE,
                                    "the peer sent bodies that were not requested"));
            return;
        }
        List<EncodedBody> answered = bodies;
        if (!isAnswer(bodies, request)) {
            answered = List.of();
            peer.link()
                    .penalise(
                            100,
                            new Rejection(
                                    RejectionReason.UNEXPECTED_MESSAGE,
                                    "the peer sent extra bodies, or bodies in the wrong order"));
        }
        hasAnyAnswer = true;
        noteAnswer(peer, request, answered, tookMillis);
        List<UncheckedBlock> wanted = new ArrayList<>();
        answered.forEach(body -> wanted(body).ifPresent(wanted::add));
        release(request);
        awaitNextAnswer(peer);
        check(peer, wanted);
        ask();
    }

    /** Whether any peer is believed to have the body, even one that is busy now. */
    private boolean isObtainable(BlockEntry entry) {
        return inFlight.containsKey(entry.hash())
                || checking.containsKey(entry.hash())
                || comingOtherwise.test(entry.hash())
                || peers.stream().anyMatch(peer -> !peer.isStalled() && peer.mayHave(entry, clock.millis()));
    }

    private int bodiesPerRequest() {
        return Math.clamp(Math.ceilDiv(AnswersInOrder.FILL_BYTES, usualBytes), 1, MessageLimits.MAX_BODIES);
    }

    private boolean askPeer(SyncPeer peer) {
        int most = bodiesPerRequest();
        List<BlockHash> hashes = new ArrayList<>();
        Iterator<BlockEntry> unasked = window.unasked().iterator();
        while (unasked.hasNext() && hashes.size() < most) {
            BlockEntry entry = unasked.next();
            if (peer.mayHave(entry, clock.millis()) && !comingOtherwise.test(entry.hash())) {
                hashes.add(entry.hash());
            }
        }
        if (hashes.isEmpty() || !send(peer, hashes)) {
            return false;
        }
        window.unasked().removeIf(entry -> inFlight.containsKey(entry.hash()));
        return true;
    }

    private boolean send(SyncPeer peer, List<BlockHash> hashes) {
        Message.GetBodies message = new Message.GetBodies(hashes);
        if (!peer.ask(message)) {
            return false;
        }
        BodyRequest request = new BodyRequest(peer, message, hashes.size() * usualBytes, clock.millis());
        peer.bodyRequests().add(request);
        if (peer.bodyRequests().size() == 1) {
            awaitNextAnswer(peer);
        }
        hashes.forEach(hash -> inFlight.put(hash, request));
        inFlightBytes += request.expectedBytes;
        return true;
    }

    /**
     * Also requests an overdue lowest body elsewhere, so that the slowest peer does not set the pace. A peer that
     * delivers is overtaken only by one that may be twice as fast, because the slow line may be this node's own.
     */
    private void overtake(List<SyncPeer> free) {
        Optional<BlockEntry> lowest = window.lowest();
        BodyRequest slow = lowest.isEmpty() ? null : inFlight.get(lowest.get().hash());
        if (slow == null || checking.containsKey(lowest.get().hash())) {
            return;
        }
        long now = clock.millis();
        boolean isDelivering = slow.peer.link().isDelivering();
        long leftMillis = slow.sentMillis()
                + (isDelivering || !hasAnyAnswer ? OVERTAKE_DELIVERY_MILLIS : OVERTAKE_MILLIS * line.senders())
                - now;
        if (leftMillis > 0) {
            recheckAfter(Math.min(leftMillis, OVERTAKE_MILLIS));
            return;
        }

        for (SyncPeer peer : free) {
            if ((isDelivering && !mayBeFaster(peer, slow))
                    || peer.owes(lowest.get().hash())
                    || !peer.mayHave(lowest.get(), now)) {
                continue;
            }
            List<BlockHash> trial = isDelivering && peer.answerMillis() < 0 ? trialFor(peer, slow) : List.of();
            if (!trial.isEmpty()) {
                send(peer, trial);
            } else if (send(peer, lowestFor(peer, lowest.get()))) {
                slow.peer.failed(now);
                return;
            }
        }
    }

    private boolean mayBeFaster(SyncPeer peer, BodyRequest slow) {
        long waitedMillis = line.millis() - slow.peer.answerBeganMillis;
        // The speed of a peer with an open request will be known without a trial.
        return peer.answerMillis() < 0
                ? peer.bodyRequests().isEmpty() && waitedMillis >= UNTRIED_MILLIS
                : waitedMillis >= 2 * peer.answerMillis();
    }

    /**
     * The last bodies of a slow request, but never its first. A long answer ends early, so they are probably not on
     * their way. Each trial takes as many as all earlier ones, in case the bodies are small.
     */
    private List<BlockHash> trialFor(SyncPeer peer, BodyRequest slow) {
        List<BlockHash> awaited = slow.hashes.stream()
                .filter(hash -> slow.equals(inFlight.get(hash)))
                .toList();
        int count = Math.max(1, slow.hashes.size() - awaited.size());
        return awaited.stream()
                .skip(Math.max(1, awaited.size() - count))
                .filter(hash -> chain.find(hash)
                        .filter(entry -> peer.mayHave(entry, clock.millis()))
                        .isPresent())
                .toList();
    }

    /** A whole request, because several slow peers may each hold a few of the next bodies. */
    private List<BlockHash> lowestFor(SyncPeer peer, BlockEntry lowest) {
        long first = lowest.header().height();
        return chain.missingBodies(first, Math.min(chain.missing().last(), first + bodiesPerRequest() - 1)).stream()
                .filter(entry -> peer.mayHave(entry, clock.millis()))
                .map(BlockEntry::hash)
                .filter(hash -> inFlight.containsKey(hash) && !checking.containsKey(hash) && !peer.owes(hash))
                .toList();
    }

    private void recheckAfter(long millis) {
        if (!recheckScheduled) {
            recheckScheduled = true;
            timers.after(millis, () -> {
                recheckScheduled = false;
                ask();
            });
        }
    }

    /** Answers come in order, so only the oldest request has a timeout. */
    private void awaitNextAnswer(SyncPeer peer) {
        BodyRequest oldest = peer.bodyRequests().peekFirst();
        if (oldest != null) {
            peer.answerBeganMillis = line.millis();
            oldest.expireAfter(timers, peer.link(), TIMEOUT_MILLIS, line::senders, () -> timedOut(peer));
        }
    }

    private void timedOut(SyncPeer peer) {
        peer.bodyRequests().forEach(this::release);
        peer.failed(clock.millis());
        peer.distrust();
        ask();
    }

    /** Stops waiting for the request. Undelivered bodies are requested again. */
    private void release(BodyRequest request) {
        request.cancelTimeout();
        for (BlockHash hash : request.hashes) {
            if (inFlight.remove(hash, request) && !checking.containsKey(hash)) {
                window.giveBack(hash);
            }
        }
        if (!request.released) {
            request.released = true;
            inFlightBytes -= request.expectedBytes;
        }
    }

    private void noteAnswer(SyncPeer peer, BodyRequest request, List<EncodedBody> bodies, long tookMillis) {
        BlockHash first = request.hashes.iterator().next();
        if (bodies.stream().noneMatch(body -> body.block().equals(first))) {
            // The first body is never omitted for its size, so the peer does not have it.
            peer.lacks(first, clock.millis() + LACKING_MILLIS);
            peer.failed(clock.millis());
            if (first.equals(peer.tip())) {
                peer.distrust();
            }
            return;
        }
        long bytes = bodies.stream().mapToLong(MessageLimits::sizeOf).sum();
        usualBytes = Math.max(MIN_USUAL_BYTES, Math.max(usualBytes / 4, bytes / bodies.size()));
        peer.noteSpeed(bytes, tookMillis);
        if (bodies.size() < request.hashes.size() && bytes < AnswersInOrder.FILL_BYTES) {
            peer.failed(clock.millis());
        }
    }

    /** P-18 of docs/internals/protocol-peers.md: bodies come in request order, each once, and only if requested. */
    private static boolean isAnswer(List<EncodedBody> bodies, BodyRequest request) {
        Iterator<BlockHash> asked = request.hashes.iterator();
        for (EncodedBody body : bodies) {
            boolean found = false;
            while (!found && asked.hasNext()) {
                found = asked.next().equals(body.block());
            }
            if (!found) {
                return false;
            }
        }
        return true;
    }

    private Optional<UncheckedBlock> wanted(EncodedBody body) {
        return chain.find(body.block())
                .filter(entry -> entry.state() == BlockState.HEADER_ONLY && !checking.containsKey(entry.hash()))
                .map(entry -> {
                    checking.put(entry.hash(), body.size());
                    checkingBytes += body.size();
                    return new UncheckedBlock(entry, body.transactions());
                });
    }

    private void check(SyncPeer peer, List<UncheckedBlock> blocks) {
        int start = 0;
        long bytes = 0;
        for (int end = 1; end <= blocks.size(); end++) {
            bytes += blocks.get(end - 1).size();
            if (bytes >= GROUP_BYTES || end == blocks.size()) {
                intake.offer(
                        List.copyOf(blocks.subList(start, end)),
                        peer.link().key(),
                        (hash, outcome) -> onOutcome(peer, hash, outcome));
                start = end;
                bytes = 0;
            }
        }
    }

    private void onOutcome(SyncPeer peer, BlockHash block, BlockOutcome outcome) {
        Integer size = checking.remove(block);
        boolean wasFull = checkingBytes >= MAX_CHECKING_BYTES;
        checkingBytes -= size == null ? 0 : size;
        switch (outcome) {
            case BlockOutcome.Connected _, BlockOutcome.Stored _ -> peer.trust();
            case BlockOutcome.Known _ -> {}
            case BlockOutcome.Rejected(Rejection rejection, var changes) -> refused(peer, block, rejection);
        }
        // Each response triggers new requests. Here they are needed only if the checking limit had stopped them, or
        // nothing is left.
        if (checking.isEmpty() || (wasFull && checkingBytes < MAX_CHECKING_BYTES)) {
            ask();
        }
    }

    private void refused(SyncPeer peer, BlockHash block, Rejection rejection) {
        Optional<BlockState> state = chain.find(block).map(BlockEntry::state);
        if (rejection.reason().fault() == Fault.OURS) {
            listener.branchRefused(peer.link().key(), rejection);
        } else if (rejection.reason().fault() == Fault.SENDER && state.equals(Optional.of(BlockState.HEADER_ONLY))) {
            // docs/internals/protocol.md, block bodies: the root binds the body to the header, so a wrong body says
            // nothing about the block. Others may have the right one.
            peer.lacks(block, clock.millis() + LACKING_MILLIS);
            window.giveBack(block);
            peer.distrust();
            peer.link().penalise(100, rejection);
        } else if (rejection.reason().fault() == Fault.SENDER && state.equals(Optional.of(BlockState.INVALID))) {
            // The rejected block may also be another block of the branch, fetched from another peer before.
            peer.distrust();
            peer.link().penalise(100, rejection);
        }
    }
}
