package dev.rensa.node.discovery;

import dev.rensa.node.peer.message.PeerAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** A source of addresses at which nodes may listen. */
public interface CandidateSource {

    /** The name in the API: {@code probe}, {@code dns}, {@code static}, … */
    String name();

    /**
     * Runs a search. Addresses that cannot be determined now are omitted, and a failed stage counts as an empty result.
     *
     * @param leaveOut addresses to skip, because they are connected or in backoff
     */
    CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut);
}
