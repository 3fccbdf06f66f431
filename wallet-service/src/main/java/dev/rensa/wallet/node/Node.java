package dev.rensa.wallet.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One node. Every call blocks for a bounded time and throws {@link NodeUnavailableException} when there is no answer or
 * one that makes no sense. Thread-safe.
 *
 * <p>A node that joined from a snapshot has no blocks up to its base, only their headers. So {@link #block} and
 * {@link #blockOf} tell what this node has, not what the chain holds: {@link ChainReader} answers that.
 */
public interface Node {

    /** Maximum number of transactions of one {@link #submit}. */
    int MAX_BATCH = 1000;

    /** Its base URL, which names it in logs and answers. */
    String url();

    StatusView status();

    GenesisDocument genesis();

    /** An account at the node's tip. */
    AccountView account(String address);

    /** Returns fee estimates by urgency. */
    FeesView fees();

    /**
     * Up to {@link #MAX_BATCH} transactions that can be mined now, highest fee first.
     *
     * @param after {@code next} of the previous page
     */
    MempoolPage pending(@Nullable String after);

    /** Submits up to {@link #MAX_BATCH} transactions. Resubmitting is harmless. */
    BatchView submit(List<Transaction> transactions);

    /** The canonical block at a height, empty above the tip and where this node has only the header. */
    Optional<Block> block(long height);

    /** The hash of the canonical block at a height, empty above the tip. Every node knows it. */
    Optional<BlockHash> hashAt(long height);

    /** Where a transaction is on the canonical chain, empty when this node has no block that holds it. */
    Optional<BlockPosition> blockOf(TransactionId transaction);

    /** Releases the connections. The client is not used afterwards. */
    default void close() {}

    /** Identifies a canonical block. */
    record BlockPosition(long height, BlockHash hash) {}
}
