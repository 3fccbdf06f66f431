package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AccountInfo;
import dev.rensa.explorer.api.view.BlockInfo;
import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexProgress;
import dev.rensa.explorer.index.IndexedAccount;
import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.tree.TreeBlock;
import dev.rensa.explorer.tree.TreeTracker;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads blocks, transactions and accounts for the API and the pages. Invalid input, and unknown or unavailable data,
 * cause a {@link ProblemException}.
 */
@ApplicationScoped
public class ChainReader {

    /** Blocks per page, as in Esplora. */
    public static final int BLOCKS_PAGE = 10;

    /** Blocks per page of the web page: a screen. */
    public static final int PAGE_BLOCKS = 25;

    /** Transactions per page, as in Esplora. */
    public static final int TRANSACTIONS_PAGE = 25;

    private final ChainQueries queries;
    private final ChainIndexer indexer;
    private final TreeTracker tree;
    private final NodeQueries nodes;

    ChainReader(ChainQueries queries, ChainIndexer indexer, TreeTracker tree, NodeQueries nodes) {
        this.queries = queries;
        this.indexer = indexer;
        this.tree = tree;
        this.nodes = nodes;
    }

    /** Height of the index's tip. */
    public long tipHeight() {
        return cursor().height();
    }

    /** Hash of the index's tip. */
    public String tipHash() {
        return cursor().hash().toHex();
    }

    /** The rules of the network; empty before one is known. */
    public Optional<Genesis> genesis() {
        return queries.cursor().map(IndexCursor::genesis);
    }

    /** Rejects the request if the network has no validators. */
    void requireQuorum() {
        if (cursor().genesis().quorum().isEmpty()) {
            throw new ProblemException(
                    ExplorerProblem.NO_VALIDATORS,
                    "This network has no validators: its blocks are mined, and none is ever final.");
        }
    }

    /** The newest blocks, newest first. */
    public List<BlockInfo> blocks() {
        IndexCursor cursor = cursor();
        return page(cursor, cursor.height(), BLOCKS_PAGE);
    }

    /** Blocks from a height downwards. */
    public List<BlockInfo> blocksFrom(long start) {
        return page(start, BLOCKS_PAGE);
    }

    /** The newest blocks, in a longer page. */
    public List<BlockInfo> newestBlocks() {
        IndexCursor cursor = cursor();
        return page(cursor, cursor.height(), PAGE_BLOCKS);
    }

    /** Blocks from a height downwards, in a longer page. */
    public List<BlockInfo> blocksPage(long start) {
        return page(start, PAGE_BLOCKS);
    }

    /** Maximum number of bytes of transactions that a block of this network holds. */
    public int maxBlockBytes() {
        return cursor().genesis().maxBlockBytes();
    }

    private List<BlockInfo> page(long start, int limit) {
        IndexCursor cursor = cursor();
        requireIndexed(start, cursor);
        requireKept(start);
        return page(cursor, start, limit);
    }

    private List<BlockInfo> page(IndexCursor cursor, long start, int limit) {
        ChainViews views = new ChainViews(cursor, queries);
        return queries.blocksDown(start, limit).stream().map(views::block).toList();
    }

    /** The canonical block at a height. */
    public BlockInfo blockAt(long height) {
        IndexCursor cursor = cursor();
        return queries.blockAt(height)
                .map(new ChainViews(cursor, queries)::block)
                .orElseThrow(() -> {
                    requireKept(height);
                    return aboveTip(height, cursor);
                });
    }

    /** The time of the index's first block, if it has deleted older ones. */
    public Optional<Long> windowStartMillis() {
        return windowStart().map(it -> it.header().timestampMillis());
    }

    /** The first block of the index, if it has deleted older ones. */
    Optional<IndexedBlock> windowStart() {
        long oldest = queries.oldestHeight();
        return oldest == 0 ? Optional.empty() : queries.blockAt(oldest);
    }

    /** Whether the index stands still, because no node has its next block. */
    public boolean lacksHistory() {
        return indexer.progress().lacksHistory();
    }

    /** Rejects a request about the present while the index cannot reach it. */
    void requirePresent() {
        IndexProgress progress = indexer.progress();
        if (progress.lacksHistory()) {
            throw new ProblemException(
                    ExplorerProblem.HISTORY_MISSING,
                    "The figures after block " + progress.height() + " are unknown: " + progress.detail() + ".");
        }
    }

    /** Rejects a request that needs a deleted block, or the balances after one. */
    void requireKept(long height) {
        long oldest = queries.oldestHeight();
        if (oldest > 0 && height < oldest) {
            throw new ProblemException(
                    ExplorerProblem.HISTORY_DELETED,
                    "This explorer has deleted its history before block " + oldest
                            + ". Ask for a later time, or ask an explorer that keeps all blocks.");
        }
    }

    /** A block on the canonical chain, or a recent one on any branch. */
    public BlockInfo block(BlockHash hash) {
        ChainViews views = new ChainViews(cursor(), queries);
        return queries.block(hash)
                .map(views::block)
                .or(() -> strayPlace(hash).map(place -> views.strayBlock(strayBlock(hash), place)))
                .orElseThrow(() -> unknownBlock(hash));
    }

    /** A page of a block's transactions in their order, from a position on. */
    public List<TransactionInfo> transactionsIn(BlockHash hash, int start) {
        ChainViews views = new ChainViews(cursor(), queries);
        Optional<IndexedBlock> indexed = queries.block(hash);
        if (indexed.isPresent()) {
            requireWithin(start, indexed.get().transactionCount());
            return queries.transactionsIn(indexed.get().height(), start, TRANSACTIONS_PAGE).stream()
                    .map(views::transaction)
                    .toList();
        }
        if (strayPlace(hash).isEmpty()) {
            throw unknownBlock(hash);
        }
        Block stray = strayBlock(hash);
        requireWithin(start, stray.transactions().size());
        return IntStream.range(start, Math.min(stray.transactions().size(), start + TRANSACTIONS_PAGE))
                .mapToObj(
                        position -> views.strayTransaction(stray.transactions().get(position), stray, position))
                .toList();
    }

    /** The transactions mined last, newest first. */
    public List<TransactionInfo> latestTransactions(int limit) {
        ChainViews views = new ChainViews(cursor(), queries);
        return queries.latestTransactions(limit).stream()
                .map(views::transaction)
                .toList();
    }

    /** A transaction on the canonical chain, or in a node's mempool. */
    public TransactionInfo transaction(TransactionId id) {
        return findTransaction(id).orElseThrow(() -> unknownTransaction(id));
    }

    Optional<TransactionInfo> findTransaction(TransactionId id) {
        ChainViews views = new ChainViews(cursor(), queries);
        return queries.transaction(id)
                .map(views::transaction)
                .or(() -> nodes.transaction(id).map(nodes::toTransactionInfo));
    }

    /** Returns an account. All values are zero if it has no activity. */
    public AccountInfo account(String address) {
        requirePresent();
        IndexCursor cursor = cursor();
        PublicKey key = Inputs.account(address, cursor.genesis().addressPrefix());
        return new ChainViews(cursor, queries)
                .account(queries.account(key).orElseGet(() -> IndexedAccount.untouched(key)));
    }

    /** The text of an address of this network, checked. */
    public String requireAddress(String address) {
        String prefix = cursor().genesis().addressPrefix();
        return new Address(prefix, Inputs.account(address, prefix)).toString();
    }

    /** The index's cursor; a problem while there is none. */
    public IndexCursor cursor() {
        return queries.cursor()
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.NO_CHAIN_YET,
                        "There is no chain to show yet: " + indexer.progress().detail() + "."));
    }

    /** A block off the canonical chain is fetched only if a node was seen to have it: callers cannot make us search. */
    private Optional<TreeBlock> strayPlace(BlockHash hash) {
        return tree.snapshot().block(hash);
    }

    private Block strayBlock(BlockHash hash) {
        return nodes.block(hash)
                .orElseThrow(() -> new ProblemException(
                        ExplorerProblem.NO_NODE_ANSWERS,
                        "No reachable node provides block " + hash + " at the moment."));
    }

    private static void requireWithin(int start, int count) {
        if (start > 0 && start >= count) {
            throw new ProblemException(
                    ExplorerProblem.POSITION_BEYOND_BLOCK,
                    "The block has " + count + " transactions; a page cannot begin at position " + start + ".");
        }
    }

    private static void requireIndexed(long height, IndexCursor cursor) {
        if (height > cursor.height()) {
            throw aboveTip(height, cursor);
        }
    }

    private static ProblemException aboveTip(long height, IndexCursor cursor) {
        return new ProblemException(
                ExplorerProblem.UNKNOWN_BLOCK,
                "There is no block at height " + height + " yet: the indexed chain ends at " + cursor.height() + ".");
    }

    /** An index that lacks blocks does not know what they hold. */
    private ProblemException unknownTransaction(TransactionId id) {
        IndexProgress progress = indexer.progress();
        return new ProblemException(
                ExplorerProblem.UNKNOWN_TRANSACTION,
                progress.lag() == 0
                        ? "No transaction " + id
                                + " is on the chain or in a mempool. It may have expired, been replaced,"
                                + " or never reached a node."
                                + windowStart()
                                        .map(it -> " Blocks before " + it.height() + " are deleted here.")
                                        .orElse("")
                        : "No transaction " + id + " is in a mempool or in the indexed part of the chain. The index has"
                                + " block " + progress.height() + " of " + progress.targetHeight()
                                + ", so a later block may hold it: ask again once /api/index is `current`.");
    }

    private static ProblemException unknownBlock(BlockHash hash) {
        return new ProblemException(ExplorerProblem.UNKNOWN_BLOCK, "No monitored node has block " + hash + ".");
    }
}
