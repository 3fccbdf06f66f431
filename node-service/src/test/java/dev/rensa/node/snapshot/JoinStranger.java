package dev.rensa.node.snapshot;

import dev.rensa.node.chain.TestNetwork;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.work.Work;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A peer of a node that joins: keeps what it is asked, and whether it may be blamed. */
final class JoinStranger implements PeerLink {
    /** The score at which a transport bans a peer. */
    private static final int BANNED_AT = 100;

    private final PeerInfo info;
    private final Deque<Message> requests = new ArrayDeque<>();
    private @Nullable Message truth;
    private boolean mayBeBlamed;
    private boolean gone;

    private int score;

    JoinStranger(int number) {
        PeerAddress address = new PeerAddress("stranger-" + number, 7_400);
        this.info = new PeerInfo(
                new NodeKey(TestNetwork.account(number)),
                "stranger",
                "test",
                false,
                address,
                Optional.empty(),
                0,
                BlockHash.ZERO,
                Work.ZERO);
    }

    Optional<Message> request() {
        return Optional.ofNullable(requests.peek());
    }

    /** It says something that answers its oldest request, or not. */
    void answers(Message message) {
        boolean answer = switch (request().orElse(null)) {
            case Message.GetStateRoots(var block) ->
                message instanceof Message.StateRoots roots && roots.block().equals(block);
            case Message.GetStateChunk asked ->
                message instanceof Message.StateChunk chunk
                        && chunk.block().equals(asked.block())
                        && chunk.first() == asked.first();
            case null, default -> false;
        };
        if (answer) {
            requests.remove();
        }
    }

    /** The honest response that was sent on its behalf. */
    Message takeTruth() {
        Message answer = Objects.requireNonNull(truth, "every question is answered");
        truth = null;
        return answer;
    }

    void mayBeBlamed() {
        mayBeBlamed = true;
    }

    boolean isGone() {
        return gone;
    }

    void requireBounds() {
        if (requests.size() > JoinPeer.MAX_REQUESTS) {
            throw new AssertionError(requests.size() + " questions are open at one peer");
        }
    }

    @Override
    public PeerInfo info() {
        return info;
    }

    @Override
    public boolean send(Message message) {
        if (gone) {
            return false;
        }
        switch (message) {
            case Message.StateRoots _, Message.StateChunk _ -> truth = message;
            default -> requests.add(message);
        }
        return true;
    }

    @Override
    public boolean isPaused() {
        return false;
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void disconnect(Rejection rejection) {
        gone = true;
    }

    @Override
    public void penalise(int points, Rejection rejection) {
        if (!mayBeBlamed) {
            throw new AssertionError("a peer that told only the truth is blamed: " + rejection);
        }
        score += points;
        gone |= score >= BANNED_AT;
    }
}
