package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BranchTip;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.block.TransactionPosition;
import dev.rensa.node.chain.state.CommittedState;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.StateReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Read access to the ledger from any thread. The state is that at the head. Each result is consistent, but the head may
 * move between two calls.
 */
public interface ChainView extends StateReader {

    /** A page of a state ends with the entry that reaches this size. */
    int STATE_PAGE_BYTES = 1 << 20;

    Genesis genesis();

    /** Block 0's hash, which identifies the network. */
    BlockHash networkHash();

    /** Tip of the canonical chain: the most work among the branches whose bodies are stored and valid. */
    ChainHead head();

    /**
     * Tip of the branch with the most work among all valid headers; ahead of {@link #head} while bodies are missing.
     */
    ChainHead bestHeader();

    /**
     * R-V6: whether validators have certified a header whose rules this program does not know. The head then stays where
     * it is. The header is stored, so this lasts until a newer program opens the chain.
     */
    default boolean needsNewerRules() {
        return !RulesVersion.isKnown(bestHeader().header().version());
    }

    Optional<BlockEntry> find(BlockHash hash);

    /** Hash of the canonical block at a height. */
    Optional<BlockHash> canonicalHash(long height);

    /** A block whose body is stored, on whatever branch. */
    Optional<Block> block(BlockHash hash);

    /** A body as it is stored, a u31 count and the transactions; not to be changed. */
    Optional<byte[]> storedBody(BlockHash hash);

    /** The position of a transaction on the canonical chain. */
    Optional<TransactionPosition> position(TransactionId id);

    /**
     * The state at the head, for the writer thread only. It may cache what it reads, because a block that is being
     * built needs the same entries again.
     */
    default StateReader stateForWriter() {
        return this;
    }

    /** An account and the head that it was read at, from the same state. */
    AccountAtHead accountAtHead(PublicKey key);

    /** Reads several values from the state of one head; empty while a snapshot is being imported. */
    <T> Optional<T> atHead(Function<HeadState, T> reading);

    /** The block at a height on the branch of the best header, whether its body is stored or not. */
    Optional<BlockEntry> bestAt(long height);

    /** The block on which the stored ones build, after an import or a deletion. Up to it, only block 0 has a body. */
    long baseHeight();

    /** The height of the oldest header after block 0, if older ones are missing; else 0. It is not above the base. */
    default long lowestHeight() {
        return 0;
    }

    /** Whether the headers begin above the head, which therefore cannot move until a state is imported. */
    default boolean awaitsState() {
        return head().height() < lowestHeight();
    }

    /** The newest checkpoint whose state a chain of this height commits to; 0 or less if there is none. */
    default long newestCommitted(long height) {
        return newestCommitted(genesis(), height);
    }

    /** The same for any chain of a network. */
    static long newestCommitted(Genesis genesis, long height) {
        long interval = genesis.checkpointInterval();
        return height - height % interval - interval;
    }

    /** See {@link BaseRules#prove}. */
    default Optional<byte[]> proveBase(long checkpoint, long trustedHeight) {
        return Optional.empty();
    }

    /** See {@link BaseRules#proveState}. */
    default Optional<byte[]> proveState(long height) {
        return Optional.empty();
    }

    /** Whether a snapshot is being imported. Until it is done, the accounts match no block. */
    boolean isImporting();

    /**
     * Whether a branch with more work than the head's was refused because it forks below the base. The imported
     * accounts may then differ from those of all other nodes.
     */
    boolean isBaseContested();

    /**
     * States after checkpoints that canonical headers commit to, the newest first; at most two, none right after a
     * start.
     */
    List<CommittedState> committedStates();

    /** About 1 MiB of one of these states, see {@link CheckpointState#page}; empty if it is not kept. */
    default Optional<byte[]> statePage(long height, byte[] after) {
        return committedStates().stream()
                .map(CommittedState::state)
                .filter(state -> state.height() == height)
                .findFirst()
                .flatMap(state -> state.page(after, STATE_PAGE_BYTES));
    }

    /**
     * Hashes from the best header down, dense at first and then twice as far apart at each step, block 0 last: what a
     * peer needs to find the last block we share. At most 64.
     */
    List<BlockHash> locator();

    /** Canonical headers after the first hash of the locator that is canonical here; at most {@code limit}. */
    List<BlockHeader> headersAfter(List<BlockHash> locator, int limit);

    /** Where bodies are missing on the best header's branch. */
    MissingRange missing();

    /**
     * Blocks on the best header's branch whose bodies are missing, ascending by height.
     *
     * @param from lowest height to look at
     * @param to highest height to look at; the cost grows with the range
     */
    List<BlockEntry> missingBodies(long from, long to);

    /** Tips of the branches that fork within the last blocks, the canonical one first, then by work; at most 100. */
    List<BranchTip> branchTips();

    /**
     * Where bodies are missing on the best header's branch.
     *
     * @param first every block of the branch below this height has a stored body
     * @param last height of the best header; below {@code first} when nothing is missing
     * @param branch changes whenever the best header moves to a branch that does not contain the one before
     */
    record MissingRange(long first, long last, long branch) {}

    /**
     * An account with the head it was read at.
     */
    record AccountAtHead(AccountState account, ChainHead head) {}
}
