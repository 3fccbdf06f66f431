package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import java.util.List;
import java.util.Optional;

/**
 * What a consensus adds so that a chain can begin at a checkpoint, without the headers before it. The methods that take
 * a batch belong to the writer thread.
 */
public interface BaseRules {

    /** Whether the chain can begin with the parent of this header. */
    boolean isSeal(BlockHeader header);

    /**
     * The proof of a checkpoint; empty if this node lacks a part of it. From any thread.
     *
     * @param trustedHeight of the block that the receiver trusts, or 0
     */
    Optional<byte[]> prove(ChainView chain, long checkpoint, long trustedHeight);

    /**
     * The proof of the newest checkpoint that a block commits to, which ends with that block. If possible it also leads
     * from this node's trusted block, so that a backup without that block still fits the setting. From any thread.
     */
    Optional<byte[]> proveState(ChainView chain, long height);

    /**
     * Checks a proof. From any thread.
     *
     * @return empty if the checkpoint is not shown to be on the chain of this node's trusted block
     * @throws MalformedException if the proof is forged
     */
    Optional<ProvenBase> verify(byte[] proof);

    /** Copies what later proofs need of the headers below a new base. */
    void keepProofs(ChainView chain, long base, StorageBatch batch);

    /** Deletes what proves an old block, if a close later block proves it too. */
    void thinOut(ChainView chain, BlockEntry block, StorageBatch batch);

    /** Deletes what is stored for a block below the base. */
    void forget(BlockEntry block, StorageBatch batch);

    /** A page of headers from a height down, with what proves them; empty if this node lacks them. From any thread. */
    Optional<byte[]> packOldHeaders(ChainView chain, long top);

    /**
     * Checks such a page. From any thread.
     *
     * @param top the hash of its first header
     * @return empty if it belongs to another history
     * @throws MalformedException if it is forged
     */
    Optional<OldHeaders> verifyOldHeaders(byte[] page, BlockHash top);

    /**
     * Headers that lead to a known one.
     *
     * @param headers by descending height, at least one
     * @param proofs what the consensus stores with them
     */
    record OldHeaders(List<BlockHeader> headers, StorageBatch proofs) {}

    /** A checkpoint that is known to be final. Writer thread only. */
    interface ProvenBase {

        BlockHeader header();

        boolean isValidator(PublicKey key);

        /** Whether it can lie above the newest stored header, as far as validators and slots show. */
        boolean canFollowTip();

        /** Whether the ledger was restored since the newest stored header, which may therefore be a lost one. */
        boolean followsUnknownRestore(long tipHeight);

        /**
         * Adds what the consensus keeps of the chain up to this block.
         *
         * @param isNewTip whether the block becomes the newest header
         * @return to be run once the batch is stored
         */
        Runnable stage(StorageBatch batch, boolean isNewTip);
    }
}
