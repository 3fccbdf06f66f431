package dev.rensa.explorer.api.view;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is known about a transaction, even if no node has it any more.
 *
 * @param transaction absent if it is gone and no node has a block with it
 * @param gone whether it is neither on a node's chain nor in a mempool
 * @param replacedBy id of the transaction that took its nonce; absent if none is known
 */
public record TransactionTrace(
        @Nullable TransactionInfo transaction,
        PassportInfo passport,
        boolean gone,
        @Nullable String replacedBy) {

    /** Hashes of the blocks that contain it, on any branch. */
    public List<String> blocks() {
        return Stream.concat(
                        Stream.ofNullable(
                                transaction == null
                                        ? null
                                        : transaction.status().block()),
                        stamps().flatMap(stamp -> Stream.ofNullable(stamp.block())))
                .distinct()
                .toList();
    }

    /** Whether it was in a block before it vanished. */
    public boolean undone() {
        return gone && !blocks().isEmpty();
    }

    public boolean waiting() {
        return !gone && transaction != null && !transaction.status().confirmed();
    }

    public Stream<PassportInfo.StampInfo> stamps() {
        return passport.nodes().stream().flatMap(node -> node.stamps().stream());
    }
}
