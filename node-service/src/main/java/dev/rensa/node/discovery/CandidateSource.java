package dev.rensa.node.discovery;

import dev.rensa.node.peer.message.PeerAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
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

    /** The same search, which passes each address to {@code found}. A slow source does that before its search ends. */
    default CompletionStage<Void> findEach(Predicate<PeerAddress> leaveOut, Consumer<PeerAddress> found) {
        return find(leaveOut).thenAccept(addresses -> addresses.forEach(found));
    }
}
