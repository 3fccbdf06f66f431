package dev.rensa.node.snapshot;

import dev.rensa.node.chain.Backfill;
import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.node.peer.link.AnswersInOrder;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.state.StateBucket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Serves the accounts of the newest committed states to any peer, and of older ones that peers still download. Every
 * request gets a response, in order, even if it is empty. Writer thread only, unless stated otherwise.
 */
public final class SnapshotServer {

    private final Chain chain;
    private final HeldStates held;
    private final AnswersInOrder answers;

    public SnapshotServer(Chain chain, Timers timers, BackgroundWork work) {
        this.chain = chain;
        this.held = new HeldStates(timers);
        this.answers = new AnswersInOrder(timers, work::compute, (_, request) -> Optional.of(answer(request)));
    }

    public void disconnected(NodeKey key) {
        answers.disconnected(key);
    }

    /** Joining peers will need the blocks above this height. */
    public long lowestNeeded() {
        return held.lowestHeight();
    }

    /** The state after a block, if it is among the newest or is still being downloaded. From any thread. */
    public Optional<CheckpointState> stateAt(long height) {
        return chain.committedStates().stream()
                .map(CommittedState::state)
                .filter(state -> state.height() == height)
                .findFirst()
                .or(() -> held.findAt(height));
    }

    /** Keeps a state for a download through the API. All such downloads count as one peer, with this node's key. */
    public void keepFor(NodeKey self, CheckpointState state) {
        held.requested(self, state);
    }

    /** Takes a request for a base, a part of a state, or blocks of the past. */
    public void asked(PeerLink link, Message request) {
        if (request instanceof Message.GetStateRoots || request instanceof Message.GetStateChunk) {
            find(blockOf(request)).ifPresent(state -> held.requested(link.key(), state));
        }
        if (!answers.offer(link, request, _ -> true)) {
            AnswersInOrder.refuse(link);
        }
    }

    private static BlockHash blockOf(Message request) {
        return request instanceof Message.GetStateChunk chunk
                ? chunk.block()
                : ((Message.GetStateRoots) request).block();
    }

    private Message answer(Message request) {
        return switch (request) {
            case Message.GetBase(long trustedHeight) ->
                new Message.Base(
                        chain.baseHeight(),
                        ByteBuffer.wrap(proveKept(trustedHeight)
                                .filter(proof -> proof.length <= MessageLimits.MAX_BASE_PROOF_BYTES)
                                .orElse(new byte[0])));
            case Message.GetPast(long top, boolean wantsBodies) ->
                new Message.Past(ByteBuffer.wrap(chain.backfill().pack(new Backfill.Page(top, wantsBodies))));
            case Message.GetStateRoots(BlockHash block) ->
                new Message.StateRoots(
                        block,
                        find(block)
                                .map(state -> state.roots().pages().stream()
                                        .map(ByteBuffer::wrap)
                                        .toList())
                                .orElse(List.of()));
            case Message.GetStateChunk chunk ->
                find(chunk.block())
                        .flatMap(state -> chunk(state, chunk))
                        .orElseGet(() -> new Message.StateChunk(chunk.block(), chunk.first(), List.of()));
            default -> throw new IllegalArgumentException("not a state request: " + request);
        };
    }

    /** A node that takes the proof cannot go back to block 0, so its state must be available. */
    private Optional<byte[]> proveKept(long trustedHeight) {
        return chain.committedStates().stream()
                .findFirst()
                .flatMap(newest -> chain.proveBase(newest.state().height(), trustedHeight));
    }

    private Optional<CheckpointState> find(BlockHash block) {
        return chain.committedStates().stream()
                .map(CommittedState::state)
                .filter(state -> state.block().equals(block))
                .findFirst()
                .or(() -> held.find(block));
    }

    /** Whole buckets, or a part of the first where that is large; empty if the state is not kept any more. */
    private static Optional<Message.StateChunk> chunk(CheckpointState state, Message.GetStateChunk asked) {
        int first = asked.first();
        Optional<List<StateBucket>> whole = asked.part() > 0
                ? Optional.empty()
                : state.buckets(first, first + asked.count(), AnswersInOrder.FILL_BYTES)
                        .filter(buckets -> !buckets.isEmpty());
        if (whole.isPresent()) {
            return whole.map(buckets -> new Message.StateChunk(state.block(), first, buckets));
        }
        return state.part(first, asked.part())
                .filter(part -> part.roots().size() > 1 && part.roots().size() <= MessageLimits.MAX_BUCKET_PARTS)
                .map(part -> new Message.StateChunk(
                        state.block(), first, List.of(part.entries()), asked.part(), part.roots()));
    }
}
