package dev.rensa.wallet.node;

import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.ProofSource;
import dev.rensa.service.node.RemoteAssets;
import dev.rensa.service.node.RemoteNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One node, with the calls that only the wallet needs.
 *
 * <p>A node that joined from a snapshot has no blocks up to its base, only their headers. So {@link #block} and
 * {@link #blockOf} tell what this node has, not what the chain holds: {@link CanonicalChain} answers that.
 */
public interface Node extends RemoteNode, RemoteAssets {

    /** Maximum number of transactions of one {@link #submit}. */
    int MAX_BATCH = 1000;

    /** Its base URL, which names it in logs and answers. */
    String url();

    /** Whether a call has timed out, and none has succeeded since. This costs no request. */
    boolean isSilent();

    /** Runs a reader that may take these blocks, which the node has just pushed, instead of asking for them. */
    default void withPushed(Map<Long, ProofSource.CertifiedPage> pages, Runnable reader) {
        reader.run();
    }

    /** Whether it has lately failed to give a block or a proof. This costs no request. */
    default boolean isWithholding() {
        return false;
    }

    /**
     * Up to {@link #MAX_BATCH} transactions that can be mined now, highest fee first.
     *
     * @param after {@code next} of the previous page
     */
    MempoolPage pending(@Nullable String after);

    /** The same for all transactions of the mempool, also those that cannot be mined yet. The oldest come first. */
    MempoolPage mempool(@Nullable String after);

    /** Whether it says that it is connected to a quorum of validators. One of them has every final block. */
    default boolean hearsQuorum() {
        return false;
    }

    /** Submits up to {@link #MAX_BATCH} transactions. Resubmitting is harmless. */
    BatchView submit(List<Transaction> transactions);

    /** The canonical block at a height, empty above the tip and where this node has only the header. */
    Optional<Block> block(long height);

    /** Consecutive canonical blocks from a height on. There may be fewer than the limit, and none where {@link #block} has none. */
    default List<Block> blocks(long from, int limit) {
        return block(from).stream().toList();
    }

    /** Where a transaction is on the canonical chain, empty when this node has no block that holds it. */
    Optional<BlockPosition> blockOf(TransactionId transaction);

    /** The receipt of a final transaction. The node refuses if it has none. */
    ReceiptDocument receipt(TransactionId transaction) throws NodeRefusalException;

    /** The open proposals of a joint account, unverified. Empty if the node has no queue, as in release 0.8. */
    default Optional<ProposalsView> proposals(String address) {
        return Optional.empty();
    }

    /** Adds a proposal or its signatures to the node's queue. A node without one refuses with {@code not-found}. */
    default void share(ProposalView proposal) throws NodeRefusalException {
        throw new NodeRefusalException(Problem.of(404, RejectionReason.NOT_FOUND.code(), "the node has no queue"));
    }

    /** Identifies a canonical block. */
    record BlockPosition(long height, BlockHash hash) {}
}
