package dev.rensa.node.gossip;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockOutcome;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.gossip.RelayListener.CompactOutcome;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Fault;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.limit.BoundedMap;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Receives compact blocks. A compact block has a header whose work is already validated, and the short ids of
 * transactions that are mostly known. Missing transactions are requested once from the sender. If the result has the
 * wrong root, the whole body is fetched instead. Writer thread only.
 */
public final class CompactBlocks {

    /** Blocks that are rebuilt at once: more than honest peers find in the time that takes. */
    static final int MAX_BLOCKS = 16;

    /**
     * Maximum number of peers whose compact form of one block is tried, including failures. An unresponsive peer must
     * not delay the block. The last attempt is reserved for an outbound peer, because all inbound peers may belong to
     * one attacker.
     */
    static final int MAX_ATTEMPTS = 3;

    /**
     * The timeout for a peer to send missing transactions. It also limits how long all compact attempts together delay
     * the body request.
     */
    static final long TIMEOUT_MILLIS = 2_000;

    /** How long to wait for a compact block before the body of an announced block is requested. */
    static final long HOLD_MILLIS = 250;

    /** Maximum number of requests for which late responses are still matched. */
    static final int MAX_REQUESTS = 256;

    /** Blocks whose compact reconstruction failed and is not retried. */
    static final int MAX_GIVEN_UP = 64;

    private final ChainView chain;
    private final TransactionRelay relay;
    private final Timers timers;
    private final RandomGenerator random;
    private final Intake intake;
    private final Runnable fetchWhole;
    private final RelayListener listener;

    /** The peers that were tried for each block in progress. */
    private final Map<BlockHash, Map<NodeKey, Attempt>> attempts = new LinkedHashMap<>();

    private final Set<BlockHash> validating = new HashSet<>();
    private final Set<BlockHash> held = new HashSet<>();
    private final Set<BlockHash> givenUp = Collections.newSetFromMap(BoundedMap.fifo(MAX_GIVEN_UP));

    /** Open requests, including those that timed out. */
    private final Set<Request> requests = Collections.newSetFromMap(BoundedMap.fifo(MAX_REQUESTS));

    /** Connected peers that let a request time out and have not responded since. The node does not wait for them. */
    private final Set<NodeKey> late = new HashSet<>();

    private record Request(NodeKey peer, BlockHash block) {}

    /** Where rebuilt blocks go. */
    @FunctionalInterface
    public interface Intake {

        /**
         * Takes a block whose header is known and whose root may be wrong.
         *
         * @param whenDone called once, on the writer thread and never within this call
         */
        void offer(Block block, NodeKey from, Consumer<BlockOutcome> whenDone);
    }

    /** The compact block from one peer. */
    private static final class Attempt {
        private final PeerLink link;
        private final Rebuild rebuild;
        private boolean asked;
        private boolean failed;

        Attempt(PeerLink link, Rebuild rebuild) {
            this.link = link;
            this.rebuild = rebuild;
        }
    }

    /**
     * Starts with nothing in progress.
     *
     * @param fetchWhole called when a block that {@link #isComing} is not coming any more
     */
    public CompactBlocks(
            ChainView chain,
            TransactionRelay relay,
            Timers timers,
            RandomGenerator random,
            Intake intake,
            Runnable fetchWhole,
            RelayListener listener) {
        this.chain = chain;
        this.relay = relay;
        this.timers = timers;
        this.random = random;
        this.intake = intake;
        this.fetchWhole = fetchWhole;
        this.listener = listener;
    }

    public void disconnected(NodeKey key) {
        requests.removeIf(request -> request.peer().equals(key));
        late.remove(key);
        for (Map<NodeKey, Attempt> tried : List.copyOf(attempts.values())) {
            Attempt attempt = tried.get(key);
            if (attempt != null) {
                fail(attempt);
            }
        }
    }

    /** Whether a block is expected in compact form or being validated, so that its body need not be fetched. */
    public boolean isComing(BlockHash hash) {
        return held.contains(hash) || validating.contains(hash) || attempts.containsKey(hash);
    }

    /**
     * A peer announced only a tip, and its header is not validated yet. When others may give the same block in compact
     * form, its body is not asked for at once.
     */
    public void tipAnnounced(PeerLink from, BlockHeader header) {
        BlockHash hash = header.hash();
        if (stateOf(header.parent()) == BlockState.CONNECTED
                && chain.find(hash).isEmpty()
                && held.size() < MAX_BLOCKS
                && relay.relaysBeside(from.key())
                && held.add(hash)) {
            timers.after(HOLD_MILLIS, () -> {
                if (held.remove(hash) && !isComing(hash)) {
                    fetchWhole.run();
                }
            });
        }
    }

    /**
     * A compact block.
     *
     * @param checkHeader validates the header; meanwhile the body is not asked for
     */
    public void received(PeerLink link, Message.CompactBlock compact, Runnable checkHeader) {
        BlockHash hash = compact.header().hash();
        boolean heldBefore = !held.add(hash);
        checkHeader.run();
        Rebuild rebuild =
                stateOf(hash) == BlockState.HEADER_ONLY && isParentHere(compact.header()) && hasPlace(hash, link)
                        ? begin(link, compact, hash)
                        : null;
        if (rebuild != null) {
            held.remove(hash);
            take(link, compact, rebuild);
        } else if (!heldBefore) {
            held.remove(hash);
            fetchWhole.run();
        }
    }

    /**
     * Rule P-13 of docs/internals/protocol-peers.md: a form with one id twice is not tried, and others of the block
     * still are.
     */
    private @Nullable Rebuild begin(PeerLink link, Message.CompactBlock compact, BlockHash hash) {
        Rebuild rebuild = new Rebuild(compact, hash, random.nextLong());
        if (rebuild.isAmbiguous()) {
            link.penalise(
                    20,
                    new Rejection(
                            RejectionReason.NOT_CANONICAL,
                            "a compact block has the same short id for two transactions"));
            return null;
        }
        return rebuild;
    }

    private void take(PeerLink link, Message.CompactBlock compact, Rebuild rebuild) {
        relay.arrivedWithBlock(
                link.key(),
                compact.prefilled().stream().map(Message.Prefilled::transaction).toList());
        Attempt attempt = new Attempt(link, rebuild);
        attempts.computeIfAbsent(rebuild.hash(), this::firstAttempt).put(link.key(), attempt);
        if (!attempt.rebuild.isComplete()) {
            relay.visit(attempt.rebuild::offer);
        }
        if (attempt.rebuild.isComplete()) {
            validate(attempt);
        } else {
            relay.rebuilds().add(rebuild, true, () -> ask(attempt), () -> validate(attempt));
        }
    }

    private void endAttempts(BlockHash hash) {
        Map<NodeKey, Attempt> tried = attempts.remove(hash);
        if (tried != null) {
            tried.values().forEach(attempt -> relay.rebuilds().remove(attempt.rebuild));
        }
    }

    /** Starts the block's timeout. Attempts by further peers do not extend it. */
    private Map<NodeKey, Attempt> firstAttempt(BlockHash hash) {
        Map<NodeKey, Attempt> tried = new LinkedHashMap<>();
        expireLater(hash, tried);
        return tried;
    }

    private void expireLater(BlockHash hash, Map<NodeKey, Attempt> tried) {
        timers.after(TIMEOUT_MILLIS, () -> {
            if (tried.values().stream().anyMatch(attempt -> relay.rebuilds().isWaiting(attempt.rebuild))) {
                expireLater(hash, tried);
            } else if (tried.equals(attempts.get(hash))) {
                giveUp(hash);
            }
        });
    }

    /**
     * Receives the missing transactions. The transport refuses a response without a request, so an unknown one is late.
     */
    public void received(PeerLink link, Message.BlockTransactions answer) {
        if (!requests.remove(new Request(link.key(), answer.block()))) {
            return;
        }
        late.remove(link.key());
        Attempt attempt = attempts.getOrDefault(answer.block(), Map.of()).get(link.key());
        if (attempt == null || attempt.failed) {
            return;
        }
        if (attempt.rebuild.complete(answer.transactions())) {
            relay.arrivedWithBlock(link.key(), answer.transactions());
            validate(attempt);
            return;
        }
        if (!answer.transactions().isEmpty()) {
            link.penalise(
                    100,
                    new Rejection(
                            RejectionReason.WRONG_TRANSACTIONS_ROOT,
                            "the transactions sent for block " + answer.block() + " do not match its compact form"));
        }
        fail(attempt);
    }

    private boolean hasPlace(BlockHash hash, PeerLink link) {
        Map<NodeKey, Attempt> tried = attempts.getOrDefault(hash, Map.of());
        return !validating.contains(hash)
                && !givenUp.contains(hash)
                && !tried.containsKey(link.key())
                && !late.contains(link.key())
                && tried.size() < MAX_ATTEMPTS
                && (link.info().outbound() || triedOfOthers(tried) < MAX_ATTEMPTS - 1)
                && (!tried.isEmpty() || attempts.size() < MAX_BLOCKS);
    }

    private static long triedOfOthers(Map<NodeKey, Attempt> tried) {
        return tried.values().stream()
                .filter(attempt -> !attempt.link.info().outbound())
                .count();
    }

    private boolean isParentHere(BlockHeader header) {
        BlockState parent = stateOf(header.parent());
        return parent == BlockState.CONNECTED || parent == BlockState.BODY_STORED || isComing(header.parent());
    }

    private @Nullable BlockState stateOf(BlockHash hash) {
        return chain.find(hash).map(BlockEntry::state).orElse(null);
    }

    private void ask(Attempt attempt) {
        BlockHash hash = attempt.rebuild.hash();
        if (!attempt.link.send(new Message.GetBlockTransactions(hash, attempt.rebuild.missingPlaces()))) {
            fail(attempt);
            return;
        }
        attempt.asked = true;
        Request request = new Request(attempt.link.key(), hash);
        requests.add(request);
        timers.after(TIMEOUT_MILLIS, () -> {
            if (requests.contains(request)) {
                late.add(attempt.link.key());
                fail(attempt);
            }
        });
    }

    /** No penalty: a transaction of ours may have had the short id of the right one, or the peer lost the block. */
    private void fail(Attempt attempt) {
        BlockHash hash = attempt.rebuild.hash();
        attempt.failed = true;
        relay.rebuilds().remove(attempt.rebuild);
        Map<NodeKey, Attempt> tried = attempts.getOrDefault(hash, Map.of());
        if (tried.get(attempt.link.key()) == attempt && tried.values().stream().allMatch(other -> other.failed)) {
            giveUp(hash);
        }
    }

    private void giveUp(BlockHash hash) {
        endAttempts(hash);
        givenUp.add(hash);
        listener.compactBlockEnded(CompactOutcome.WHOLE);
        fetchWhole.run();
    }

    private void validate(Attempt attempt) {
        BlockHash hash = attempt.rebuild.hash();
        endAttempts(hash);
        validating.add(hash);
        intake.offer(attempt.rebuild.block(), attempt.link.key(), outcome -> onOutcome(attempt, hash, outcome));
    }

    private void onOutcome(Attempt attempt, BlockHash hash, BlockOutcome outcome) {
        validating.remove(hash);
        if (outcome instanceof BlockOutcome.Rejected(Rejection rejection, var changes)
                && rejection.reason() == RejectionReason.WRONG_TRANSACTIONS_ROOT) {
            giveUp(hash);
            return;
        }
        listener.compactBlockEnded(attempt.asked ? CompactOutcome.ASKED : CompactOutcome.REBUILT);
        // Peers send only connected blocks in compact form, so an invalid block is the sender's fault.
        if (outcome instanceof BlockOutcome.Rejected(Rejection rejection, var changes)
                && rejection.reason().fault() == Fault.SENDER
                && stateOf(hash) == BlockState.INVALID) {
            attempt.link.penalise(100, rejection);
        }
    }
}
