package dev.rensa.node.discovery;

import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A discovered address and its connection state.
 *
 * @param source {@link CandidateSource#name()} of the first source that reported it
 * @param nodeKey the key that was proved at the last attempt
 * @param rejection why it is not connected; empty while it is, or while it is dialled for the first time
 * @param lastAttemptMillis when it was last dialled, since 1970-01-01 UTC; empty if never
 * @param nextAttemptMillis earliest time of the next attempt, since 1970-01-01 UTC; empty if it may be dialled any time
 */
public record Candidate(
        PeerAddress address,
        String source,
        State state,
        Optional<NodeKey> nodeKey,
        Optional<Rejection> rejection,
        OptionalLong lastAttemptMillis,
        OptionalLong nextAttemptMillis) {

    /** The connection state of a candidate. */
    public enum State {
        /** There is a link to the node, by this address or by another. */
        CONNECTED,
        /** It is being dialled, or about to be. */
        CONNECTING,
        /** There is no link; the rejection says why. */
        REFUSED
    }
}
