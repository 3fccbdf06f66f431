package dev.rensa.node.chain;

import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The branch of headers with the most work, indexed by height from block 0 to its tip, with or without bodies. It
 * determines which bodies to request. The cost does not depend on how many bodies are missing.
 *
 * <p>The writer thread moves it; any thread reads.
 */
final class BestBranch {
    static final byte[] TIP_KEY = {'b', 'e', 's', 't'};

    /** The maximum number of hashes in a locator, and how many of them are consecutive. */
    private static final int MAX_LOCATOR = 64;

    private static final int DENSE_LOCATOR = 10;

    private final ChainStorage storage;
    private final HeaderTree headers;
    private volatile HeaderRecord tip;

    /** Every block of the branch below this height has a stored body. */
    private volatile long firstMissing;

    /** Counts the moves to branches that do not contain the one before. Only the writer thread sets it. */
    private volatile long switches;

    /** Set by the writer thread. */
    private volatile boolean held;

    /** Whether the branch begins above the head. Set by the writer thread. */
    private volatile boolean awaitsState;

    /** Takes the stored tip and head. All bodies up to their fork are stored. */
    BestBranch(ChainStorage storage, HeaderTree headers, HeaderRecord tip, HeaderRecord head) {
        this.storage = storage;
        this.headers = headers;
        this.tip = tip;
        HeaderRecord shared = head;
        while (!contains(shared)) {
            shared = headers.parentOf(shared);
        }
        this.awaitsState = head.height() < headers.lowest();
        this.firstMissing = Math.max(shared.height(), headers.lowest()) + 1;
        skipStoredBodies();
    }

    HeaderRecord tip() {
        return tip;
    }

    boolean contains(HeaderRecord record) {
        return record.height() <= tip.height() && record.hash().equals(hashAt(record.height()));
    }

    /** Height of the last block that this branch and the canonical chain share. */
    long forkHeight(Ledger ledger) {
        ChainHead head = ledger.head();
        if (head.height() <= tip.height() && head.hash().equals(hashAt(head.height()))) {
            return head.height();
        }
        long shared = headers.lowest();
        long above = Math.min(tip.height(), head.height()) + 1;
        // Below a shared block all are shared, so a binary search finds the last one.
        while (above - shared > 1) {
            long middle = (shared + above) >>> 1;
            BlockHash hash = hashAt(middle);
            if (hash != null && hash.equals(ledger.canonicalHash(middle))) {
                shared = middle;
            } else {
                above = middle;
            }
        }
        return shared;
    }

    /**
     * A block of the tip's branch with no complete block above it. On this branch, no block above a gap is complete.
     */
    HeaderRecord lastPossiblyComplete(HeaderRecord branchTip) {
        return branchTip.height() >= firstMissing && contains(branchTip) ? requireAt(firstMissing - 1) : branchTip;
    }

    /** Whether the branch up to this header includes the whole present one. */
    boolean isExtendedBy(HeaderRecord record) {
        HeaderRecord ancestor = record;
        while (ancestor.height() > tip.height()) {
            ancestor = headers.parentOf(ancestor);
        }
        return ancestor.hash().equals(tip.hash());
    }

    void moveTo(HeaderRecord target) {
        StorageBatch batch = new StorageBatch();
        HeaderRecord block = target;
        while (!contains(block)) {
            batch.put(
                    Column.BEST_HEADERS,
                    Records.height(block.height()),
                    block.hash().toBytes());
            block = headers.parentOf(block);
        }
        batch.put(Column.META, TIP_KEY, target.hash().toBytes());
        storage.commit(batch);
        if (!block.hash().equals(tip.hash()) || hasUnknownRules(target)) {
            countTurn();
        }
        firstMissing = Math.min(firstMissing, block.height() + 1);
        tip = target;
        skipStoredBodies();
    }

    /** Only the writer thread counts; it is volatile for readers. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    private void countTurn() {
        switches++;
    }

    /** To be called when a body was stored. */
    void skipStoredBodies() {
        long height = firstMissing;
        while (height <= tip.height() && requireAt(height).hasBody()) {
            height++;
        }
        firstMissing = height;
    }

    /** Adds the rows of a header that becomes the tip, and none for its ancestors. */
    static void stageTip(HeaderRecord record, StorageBatch batch) {
        byte[] hash = record.hash().toBytes();
        batch.put(Column.BEST_HEADERS, Records.height(record.height()), hash).put(Column.META, TIP_KEY, hash);
    }

    /** A child of the tip was stored with its body. No earlier body is missing. */
    void extendedBy(HeaderRecord child) {
        firstMissing = child.height() + 1;
        tip = child;
    }

    /** The branch now begins with a stored header above the head. Bodies are held until {@link #restartAt}. */
    void beginAt(HeaderRecord first) {
        if (first.height() > tip.height()) {
            tip = first;
        }
        restartAt(first);
        awaitsState = true;
    }

    /** Everything up to this block of the branch needs no body any more. */
    void restartAt(HeaderRecord base) {
        awaitsState = false;
        firstMissing = base.height() + 1;
        countTurn();
        skipStoredBodies();
    }

    /** While bodies are held, none is reported as missing. */
    void holdBodies(boolean hold) {
        held = hold;
        countTurn();
    }

    /** Bodies are also held below a header of unknown rules, because this program could judge them wrongly. */
    boolean isHeld() {
        return held || awaitsState || hasUnknownRules(tip);
    }

    private static boolean hasUnknownRules(HeaderRecord record) {
        return !RulesVersion.isKnown(record.header().version());
    }

    /** Changes whenever the best branch switches to one that does not contain it. Values never repeat. */
    long switches() {
        return switches;
    }

    ChainView.MissingRange missing() {
        if (isHeld()) {
            return new ChainView.MissingRange(tip.height() + 1, tip.height(), switches);
        }
        return new ChainView.MissingRange(firstMissing, tip.height(), switches);
    }

    List<BlockEntry> missingBodies(long from, long to) {
        List<BlockEntry> missing = new ArrayList<>();
        long end = Math.min(tip.height(), to);
        for (long height = Math.max(from, firstMissing); height <= end; height++) {
            BlockHash hash = hashAt(height);
            HeaderRecord record = hash == null ? null : headers.peek(hash);
            if (record != null && record.state() == BlockState.HEADER_ONLY) {
                missing.add(record.entry());
            }
        }
        return missing;
    }

    /** See {@link ChainView#locator}. It begins at a height, which is not above the tip. */
    List<BlockHash> locator(long top) {
        long lowest = headers.lowest();
        List<BlockHash> locator = new ArrayList<>(MAX_LOCATOR);
        long step = 1;
        for (long height = top; height > lowest && locator.size() < MAX_LOCATOR - 2; height -= step) {
            addAt(height, locator);
            if (locator.size() >= DENSE_LOCATOR) {
                step *= 2;
            }
        }
        if (lowest > 0) {
            addAt(lowest, locator);
        }
        addAt(0, locator);
        return locator;
    }

    private void addAt(long height, List<BlockHash> locator) {
        BlockHash hash = hashAt(height);
        if (hash != null) {
            locator.add(hash);
        }
    }

    private HeaderRecord requireAt(long height) {
        BlockHash hash = hashAt(height);
        if (hash == null) {
            throw new StorageException("the store is damaged: the best branch has no block at height " + height);
        }
        return headers.require(hash);
    }

    @Nullable
    BlockHash hashAt(long height) {
        return hashAt(storage, height);
    }

    /** Old final blocks are only in the canonical index. */
    static @Nullable BlockHash hashAt(StorageReader storage, long height) {
        byte[] hash = storage.get(Column.BEST_HEADERS, Records.height(height));
        if (hash == null) {
            hash = storage.get(Column.CANONICAL, Records.height(height));
        }
        return hash == null ? null : BlockHash.of(hash);
    }
}
