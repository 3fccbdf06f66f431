package dev.rensa.explorer.index;

import dev.rensa.explorer.index.IndexProgress.State;
import dev.rensa.explorer.observe.Head;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.NodeView.Report;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.work.Work;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the index equal to the best node's canonical chain, step by step. A step is one transaction and leaves a prefix
 * of some node's chain, so it may be killed between any two. Steps run on one thread; {@link #progress} is for all.
 */
public final class ChainIndexer {

    private static final String WAY_OUT =
            ". Without such a node, POST /api/index/rebuild?deleteHistory=true begins at the next checkpoint";

    private final NodeDirectory directory;
    private final IndexStore store;
    private final BlockRun run;
    private final Speed speed;
    private final CheckpointStart checkpoint;
    private final AtomicBoolean rebuildWanted = new AtomicBoolean();
    private volatile IndexProgress progress = IndexProgress.beforeTheFirstNode();

    /** Whether an operator has given up the history. The order ends with the first step that finds no gap. */
    private volatile boolean mayDeleteHistory;

    /** Set while a node with a better chain than the index answers, but lacks the blocks that the index needs next. */
    private @Nullable Obstacle obstacle;

    private record Obstacle(long targetHeight, String reason, boolean isGap) {}

    /**
     * Creates an indexer that resumes from the stored position.
     *
     * @param executor runs questions to nodes, each on a (virtual) thread
     * @param nanoClock measures durations
     */
    public ChainIndexer(NodeDirectory directory, IndexStore store, ExecutorService executor, LongSupplier nanoClock) {
        this.directory = directory;
        this.store = store;
        this.run = new BlockRun(executor);
        this.speed = new Speed(nanoClock);
        this.checkpoint = new CheckpointStart(directory, store, nanoClock);
    }

    /** Requests a rebuild, which starts in the next step that reaches a node. Thread-safe. */
    public void rebuild() {
        rebuildWanted.set(true);
    }

    /** Like {@link #rebuild}, but begins at a checkpoint if no node has the next block. Thread-safe. */
    public void rebuildEvenWithoutHistory() {
        mayDeleteHistory = true;
        rebuild();
    }

    /** Returns the progress. An index with a pending rebuild is not current. */
    public IndexProgress progress() {
        // The order matters: a step publishes the new progress before it clears the rebuild request.
        boolean ordered = rebuildWanted.get();
        IndexProgress present = progress;
        return ordered ? present.beforeRebuild() : present;
    }

    /**
     * Takes one step towards the best chain.
     *
     * @return whether there is more to do at once
     * @throws DatabaseException if the database fails; the next step tries again
     */
    public boolean step() {
        try {
            return stepWithBestNode();
        } catch (DatabaseException e) {
            report(State.FAILED, progress.height(), progress.targetHeight(), String.valueOf(e.getMessage()));
            throw e;
        } finally {
            if (!progress.lacksHistory()) {
                mayDeleteHistory = false;
            }
        }
    }

    private boolean stepWithBestNode() {
        Optional<IndexCursor> cursor = store.cursor();
        String trouble = "no node of the network can be reached";
        obstacle = null;
        List<NodeView> candidates = candidates();
        int lacking = 0;
        for (NodeView node : candidates) {
            Optional<ObservedNode> client = directory.client(node);
            Report report = node.report().orElseThrow();
            if (client.isEmpty() || (obstacle != null && hasLessWork(report, cursor))) {
                lacking += report.baseHeight() > 0 ? 1 : 0;
                continue;
            }
            try {
                boolean hasMore = follow(report, client.get());
                checkpoint.postpone();
                return hasMore;
            } catch (BelowBaseException e) {
                lacking++;
                if (obstacle == null || !obstacle.isGap()) {
                    obstacle = new Obstacle(report.head().height(), e.getMessage() + WAY_OUT, true);
                }
            } catch (NodeUnavailableException e) {
                // The next best node may answer what this one does not.
                trouble = String.valueOf(e.getMessage());
            }
        }
        // Read again: a step that failed may have begun the index before.
        long height = store.cursor().map(IndexCursor::height).orElse(-1L);
        report(State.WAITING, height, progress.targetHeight(), trouble);
        if (obstacle == null || lacking < candidates.size()) {
            checkpoint.postpone();
            return false;
        }
        if (cursor.isEmpty() || !checkpoint.attempt(cursor.get(), mayDeleteHistory)) {
            return false;
        }
        mayDeleteHistory = false;
        rebuildWanted.set(false);
        return true;
    }

    /** Best chain first; while the index is to be rebuilt, nodes that have every block come before all others. */
    private List<NodeView> candidates() {
        List<NodeView> bestFirst = directory.bestFirst();
        boolean wantsAll = rebuildWanted.get()
                || bestFirst.stream().anyMatch(node -> mayComplete(node.report().orElseThrow()));
        return wantsAll
                ? bestFirst.stream()
                        .sorted(Comparator.comparing(
                                node -> node.report().orElseThrow().baseHeight() > 0))
                        .toList()
                : bestFirst;
    }

    /** A better chain exists, so the index keeps what it has instead of going back to a worse one. */
    private static boolean hasLessWork(Report report, Optional<IndexCursor> cursor) {
        return cursor.isPresent()
                && cursor.get().network().equals(report.network())
                && report.head().work().compareTo(cursor.get().work()) < 0;
    }

    private boolean follow(Report report, ObservedNode client) {
        Head head = report.head();
        if (!store.mayWrite() && !mayRebuild(report)) {
            store.cursor()
                    .filter(written -> written.network().equals(report.network()))
                    .ifPresent(written -> requireNextBlock(report, written));
            reportFollowing(report);
            return false;
        }
        if (mayComplete(report) || mayRebuild(report)) {
            requireFirstBlock(report, client);
            rebuildWanted.set(true);
        }
        Optional<IndexCursor> found = cursorFor(report, client);
        if (found.isEmpty()) {
            reportFollowing(report);
            return false;
        }
        if (rebuildWanted.get() && obstacle == null) {
            obstacle = new Obstacle(head.height(), "the index cannot be rebuilt: " + lackOf(report), false);
        }
        IndexCursor cursor = found.get();
        if (cursor.hash().equals(head.hash())) {
            report(State.CURRENT, cursor.height(), head.height(), "the best chain is indexed");
            return false;
        }
        requireNextBlock(report, cursor);
        String source = "blocks are fetched from " + report.status().name();
        // A failure of the database stays visible until a write succeeds.
        if (progress.state() != State.FAILED) {
            report(State.CATCHING_UP, cursor.height(), head.height(), source);
        }
        long keep = cursor.height();
        List<Block> page = keep < head.height() ? run.page(client, keep + 1) : List.of();
        if (page.isEmpty() || !page.getFirst().header().parent().equals(cursor.hash())) {
            keep = commonHeight(cursor, report, client);
            if (keep < store.oldestHeight()) {
                return startAgain(report);
            }
            page = keep < head.height() ? run.page(client, keep + 1) : List.of();
        }
        if (page.isEmpty() && keep < head.height()) {
            throw new NodeUnavailableException("node " + report.status().name() + " does not provide block "
                    + (keep + 1) + ", although it says that its chain ends at " + head.height());
        }
        List<ConnectedBlock> batch = connect(page, keep, cursor);
        if (batch.isEmpty()) {
            // The node changed its branch between two answers, or is behind what others reported.
            return false;
        }
        Block last = page.getLast();
        if (last.height() < head.height()) {
            run.ask(client, last.height() + 1);
        }
        if (!store.advance(cursor, keep, batch)) {
            // Another explorer has written to the same database; the next step goes on from there.
            return true;
        }
        speed.count(batch);
        // The node may have made further blocks since its status.
        boolean done = last.height() >= head.height();
        report(
                done ? State.CURRENT : State.CATCHING_UP,
                last.height(),
                head.height(),
                done ? "the best chain is indexed" : source);
        return !done;
    }

    /** The blocks that would have to be taken back are deleted. A node that ends below them may only be catching up. */
    private boolean startAgain(Report report) {
        if (report.head().height() < store.oldestHeight()) {
            throw new NodeUnavailableException(
                    "node " + report.status().name() + " ends below the oldest block of the index");
        }
        rebuildWanted.set(true);
        if (!mayRebuild(report)) {
            throw new BelowBaseException("the index cannot be rebuilt: " + lackOf(report));
        }
        return true;
    }

    /** Whether a node has the older blocks that an index without a window lacks. */
    private boolean mayComplete(Report report) {
        return report.baseHeight() == 0
                && store.keepsAllBlocks()
                && store.oldestHeight() > 0
                && !hasLessWork(report, store.cursor());
    }

    /** A node's base is only a claim, and the index may be the only copy of its history. */
    private static void requireFirstBlock(Report report, ObservedNode client) {
        String denial = "node " + report.status().name() + " claims all blocks, but does not provide block 1";
        try {
            if (report.head().height() > 0 && client.blocksFrom(1, 1).isEmpty()) {
                throw new NodeUnavailableException(denial);
            }
        } catch (BelowBaseException e) {
            throw new NodeUnavailableException(denial, e);
        }
    }

    /** A fork is also at or below the cursor, so a node whose blocks start above the cursor cannot help. */
    private static void requireNextBlock(Report report, IndexCursor cursor) throws BelowBaseException {
        if (cursor.height() < report.baseHeight()) {
            throw new BelowBaseException("the index needs block " + (cursor.height() + 1) + " next: " + lackOf(report));
        }
    }

    private static String lackOf(Report report) {
        return "node " + report.status().name() + " does not have the blocks up to height "
                + report.baseHeight()
                + "; add a node that has every block (rensa.sync.mode=full) to rensa.explorer.nodes";
    }

    /** The index is discarded only if the node can provide all blocks again. */
    private boolean mayRebuild(Report report) {
        return rebuildWanted.get() && report.baseHeight() == 0;
    }

    /** Another explorer on the same database writes: what it has written is shown here too. */
    private void reportFollowing(Report report) {
        Optional<IndexCursor> cursor = store.cursor();
        long height = cursor.map(IndexCursor::height).orElse(-1L);
        if (cursor.isPresent() && !cursor.get().network().equals(report.network())) {
            report(
                    State.WAITING,
                    height,
                    report.head().height(),
                    "the explorer that writes to the database follows another network");
            return;
        }
        boolean current =
                cursor.isPresent() && cursor.get().hash().equals(report.head().hash());
        report(
                current ? State.CURRENT : State.CATCHING_UP,
                height,
                report.head().height(),
                "another explorer on the same database writes the index");
    }

    /** An idle index reports that it is waiting, and why, if a better chain exists. */
    private void report(State state, long height, long targetHeight, String detail) {
        Obstacle present = obstacle;
        if (present == null || state == State.CATCHING_UP || state == State.FAILED) {
            show(state, height, targetHeight, detail);
        } else {
            show(State.WAITING, height, present.targetHeight(), present.reason());
        }
    }

    private void show(State state, long height, long targetHeight, String detail) {
        if (state == State.CURRENT || state == State.WAITING) {
            speed.rest();
        }
        progress = new IndexProgress(
                state,
                height,
                targetHeight,
                speed.transactionsPerSecond(),
                speed.secondsFor(targetHeight - height),
                detail,
                state == State.WAITING && (obstacle == null ? progress.lacksHistory() : obstacle.isGap()));
    }

    /**
     * The cursor of the node's network; an index of another network gives way to a new one. Empty if another explorer
     * has begun to write meanwhile.
     */
    private Optional<IndexCursor> cursorFor(Report report, ObservedNode client) {
        BlockHash network = report.network();
        Optional<IndexCursor> cursor = store.cursor();
        boolean fits = cursor.isPresent() && cursor.get().network().equals(network);
        if (fits && !mayRebuild(report)) {
            return cursor;
        }
        Genesis genesis = client.genesis();
        if (!genesis.networkHash().equals(network)) {
            throw new NodeUnavailableException(
                    "the genesis of " + client.url() + " does not hash to the network that it names: " + network);
        }
        if (!store.begin(genesis, rebuildWanted.get())) {
            return Optional.empty();
        }
        Optional<IndexCursor> begun = store.cursor();
        report(
                State.CATCHING_UP,
                begun.map(IndexCursor::height).orElse(-1L),
                progress.targetHeight(),
                "the index is being rebuilt");
        rebuildWanted.set(false);
        return begun;
    }

    /**
     * Returns the height of the last block that the index and the node share. Checks the index's tip first, which
     * nearly always matches, then uses binary search on the shared prefix.
     */
    private long commonHeight(IndexCursor cursor, Report report, ObservedNode client) {
        long highest = Math.min(cursor.height(), report.head().height());
        if (isShared(highest, client)) {
            return highest;
        }
        long shared = 0;
        long different = highest;
        // Reorganisations are shallow: look near the tip first, in steps that double.
        for (long back = 1; different > 0; back *= 2) {
            // The node may lack the headers below its base, so a step stops there.
            long asked = Math.max(highest - back, different > report.baseHeight() ? report.baseHeight() : 0);
            if (isShared(asked, client)) {
                shared = asked;
                break;
            }
            different = asked;
        }
        while (different - shared > 1) {
            long middle = shared + (different - shared) / 2;
            if (isShared(middle, client)) {
                shared = middle;
            } else {
                different = middle;
            }
        }
        return shared;
    }

    private boolean isShared(long height, ObservedNode client) {
        // Block 0 identifies the network, so it is always shared. Deleted blocks cannot be compared.
        if (height == 0 || height < store.oldestHeight()) {
            return true;
        }
        BlockHash hash = client.hashAt(height)
                .orElseThrow(() -> new NodeUnavailableException(client.url() + " has gone back since its status"));
        return store.hashAt(height).equals(Optional.of(hash));
    }

    private List<ConnectedBlock> connect(List<Block> page, long keep, IndexCursor cursor) {
        if (page.isEmpty()
                || !store.hashAt(keep)
                        .equals(Optional.of(page.getFirst().header().parent()))) {
            return List.of();
        }
        Work work = keep == cursor.height() ? cursor.work() : store.workAt(keep).orElseThrow();
        List<ConnectedBlock> batch = new ArrayList<>(page.size());
        for (Block block : page) {
            work = work.plus(Work.ofTarget(block.header().target()));
            batch.add(new ConnectedBlock(block, work, cursor.genesis().subsidyAt(block.height())));
        }
        return batch;
    }
}
