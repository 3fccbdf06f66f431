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
 * @param replacement that transaction; absent unless it is in a block or a mempool
 */
public record TransactionTrace(
        @Nullable TransactionInfo transaction,
        PassportInfo passport,
        boolean gone,
        @Nullable String replacedBy,
        @Nullable TransactionInfo replacement) {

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

    /** The replacement, for a list of transactions. */
    public List<TransactionInfo> replacements() {
        return Stream.ofNullable(replacement).toList();
    }

    /** Whether its replacement pays nothing to another account. */
    public boolean replacementPaysNobody() {
        if (replacement == null) {
            return false;
        }
        String sender = replacement.sender();
        List<OperationInfo> operations = replacement.operations();
        return operations == null
                ? replacement.recipient().equals(sender)
                : operations.stream()
                        .noneMatch(it -> it.taken() != null
                                || (it.amount() != null
                                        && it.recipient() != null
                                        && !it.recipient().equals(sender)));
    }

    /** Whether its replacement places a hold, which pays nobody yet. */
    public boolean replacementReserves() {
        return replacements().stream()
                .flatMap(it -> Stream.ofNullable(it.operations()).flatMap(List::stream))
                .anyMatch(it -> it.kind().equals("hold"));
    }

    /** Whether it is on the best chain, and was never seen in another block. */
    public boolean inOneBlock() {
        return !gone && !waiting() && blocks().size() == 1;
    }

    /** Whether a node does not have it in a block. */
    public boolean missingOnANode() {
        return passport.explanations().stream()
                .anyMatch(said -> said.explanation().mined() == null);
    }

    public boolean waiting() {
        return !gone && transaction != null && !transaction.status().confirmed();
    }

    public Stream<PassportInfo.StampInfo> stamps() {
        return passport.nodes().stream().flatMap(node -> node.stamps().stream());
    }
}
