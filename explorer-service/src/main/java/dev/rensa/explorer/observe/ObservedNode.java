package dev.rensa.explorer.observe;

import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ForksView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.NodeEvent.BlockConnected;
import dev.rensa.protocol.api.PeersView;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.RemoteAssets;
import dev.rensa.service.node.RemoteNode;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * One node, with the calls that only the explorer needs.
 *
 * <p>An empty answer always means that the node looked and does not have it. A node that cannot know, because it joined from a
 * snapshot above what was asked for, is a {@link BelowBaseException}: then another node has to be asked.
 */
public interface ObservedNode extends RemoteNode, RemoteAssets {

    /** Base address that the calls go to. */
    URI url();

    /** A block on any branch that the node knows; empty if it knows none of that hash. */
    Optional<Block> block(BlockHash hash);

    /**
     * Blocks of the node's canonical chain from a height on, ascending, each the parent of the next and with the
     * transactions that its header commits to. Some megabytes at most; empty if the chain is shorter.
     *
     * @param limit 1 to 1,000 blocks
     */
    List<Block> blocksFrom(long height, int limit);

    /** The canonical block at a height with its cumulative work; empty if the chain is shorter. */
    Optional<Head> headAt(long height);

    /** Whether the node has the block that its event describes. */
    default boolean confirms(BlockConnected event) {
        return true;
    }

    ForksView forks();

    /** Who is connected to it. */
    PeersView peers();

    /** The members that may connect to the node. */
    MembersView members();

    /**
     * The head of the node's mempool.
     *
     * @param order {@code fee}, highest a byte first, or {@code arrival}, oldest first
     * @param limit 1 to 1,000
     */
    MempoolPage mempool(String order, int limit);

    /** What an account has sent and is not mined yet, by nonce; at most 1,000. */
    MempoolPage mempoolOf(String address);

    /** Why a transaction is not mined there, or where it is. */
    ExplanationView explain(TransactionId id);

    /**
     * Hands a signed transaction over.
     *
     * @throws NodeRefusalException if the node refuses it
     */
    SubmissionView submit(Transaction transaction) throws NodeRefusalException;

    /** A transaction that is mined or waits in the mempool there; empty if the node knows none of that id. */
    Optional<TransactionView> transaction(TransactionId id);

    /** The validators as the node sees them; empty where blocks are mined. */
    Optional<ValidatorsView> validators();

    /** How a block became final; empty if the node does not have it, for block 0, and where blocks are mined. */
    Optional<FinalityView> finality(BlockHash hash);

    /** Proof that a transaction is final; empty if no final block that the node knows holds it. */
    Optional<ReceiptDocument> receipt(TransactionId id);
}
