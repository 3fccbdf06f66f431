package dev.rensa.node.quorum;

import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.MessageLimits;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Asks one peer for the headers at which its history leaves this node's. Writer thread only. */
final class ForkSearch {

    /** An announcement costs the peer nothing, so it must not cause a request each time. */
    private static final long PAUSE_MILLIS = 10_000;

    private boolean isWaiting;
    private long notBeforeMillis = Long.MIN_VALUE;

    /** The end of the last answer. A locator has large gaps, so one answer may end before the fork. */
    private Optional<BlockHash> reached = Optional.empty();

    void ask(PeerLink link, List<BlockHash> locator, long nowMillis) {
        if (!isWaiting && nowMillis >= notBeforeMillis) {
            notBeforeMillis = nowMillis + PAUSE_MILLIS;
            isWaiting = link.send(new Message.GetHeaders(Stream.concat(reached.stream(), locator.stream())
                    .limit(MessageLimits.MAX_LOCATOR)
                    .toList()));
        }
    }

    /** Whether an answer is due. The synchronisation must not get it, because it has not asked. */
    boolean isWaiting() {
        return isWaiting;
    }

    /**
     * Takes the answer.
     *
     * @param isKnown whether this node has a header
     */
    void answered(List<BlockHeader> headers, Predicate<BlockHash> isKnown) {
        isWaiting = false;
        reached = headers.isEmpty()
                ? Optional.empty()
                : Optional.of(headers.getLast().hash()).filter(isKnown);
    }
}
