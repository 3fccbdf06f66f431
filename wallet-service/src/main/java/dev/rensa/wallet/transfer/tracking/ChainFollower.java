package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.RunOfBlocks;
import dev.rensa.wallet.node.TrackedBlocks;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.recovery.RecoveryNeed;
import dev.rensa.wallet.transfer.writer.FailureLog;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Follows the canonical chain through reorganisations. Transfers in a connected block are mined. Transfers in an
 * abandoned block are undone and submitted again. Not thread-safe.
 */
public final class ChainFollower {

    /** Maximum number of blocks per round, which limits its duration. */
    private static final int MAX_BLOCKS_PER_ROUND = 500;

    /** Blocks committed together. */
    private static final int MAX_BLOCKS_PER_COMMIT = 50;

    /** The first mined block is always kept. Its hash distinguishes a reset chain from a lagging one. */
    public static final long FIRST_MINED = 1;

    private static final Logger LOG = Logger.getLogger(ChainFollower.class);

    private final BlockHash network;
    private final boolean isQuorum;

    private final TransferWriter writer;
    private final ReceivedStore received;

    private final int confirmations;
    private final RunOfBlocks.Reader reader;

    private final FollowedChain recorded;
    private final NavigableMap<Long, BlockHash> followed;
    private final TrackedBlocks recent;
    private final ForkFinder forks;
    private final FailureLog gaps = new FailureLog(ChainFollower.class);

    private final RollbackCheck rollback;
    private final Predicate<CanonicalChain> isTrusted;
    private final NonceHistory history;
    private long missingBlocks;

    /** Whether the last round could neither read the next block nor skip it. */
    private boolean stopsAtGap;

    /** The status of the best node in the last round. */
    private @Nullable StatusView seen;

    /** The block that was read last. It counts only while it is on the followed chain. */
    private volatile @Nullable DatedBlock dated;

    private volatile boolean lacksDate;

    private record DatedBlock(long height, BlockHash hash, long timeMillis) {
        static DatedBlock of(Block block) {
            return new DatedBlock(block.height(), block.hash(), block.header().timestampMillis());
        }
    }

    ChainFollower(
            Network network,
            FollowedChain recorded,
            ForkFinder forks,
            ReceivedStore received,
            Nodes nodes,
            RollbackCheck rollback,
            NonceHistory history,
            TransferWriter writer,
            int confirmations,
            Task monitor) {
        this.network = network.hash();

        this.writer = writer;
        this.received = received;
        this.recent = nodes.trackedBlocks();
        this.isTrusted = nodes::trusts;
        this.rollback = rollback;
        this.history = history;
        this.isQuorum = network.isQuorum();

        this.confirmations = confirmations;
        this.reader = new RunOfBlocks.Reader(run -> run.count() >= MAX_BLOCKS_PER_COMMIT, monitor::alive);
        this.recorded = recorded;
        this.followed = recorded.blocks();
        this.forks = forks;
    }

    /** Blocks from the one that holds a transfer to the tip, both included, that make it final. */
    int confirmations() {
        return confirmations;
    }

    /** The followed blocks above the best node's tip in the last round. */
    public long missingBlocks() {
        return missingBlocks;
    }

    public FollowedChain recorded() {
        return recorded;
    }

    public boolean stopsAtGap() {
        return stopsAtGap;
    }

    public BlockHash network() {
        return network;
    }

    /** Height of the last block that was processed, -1 before the first. */
    public long height() {
        return followed.isEmpty() ? -1 : followed.lastKey();
    }

    /** Whether this block is on the followed chain, or too deep to be looked up or reorganised. */
    boolean isCanonical(long height, BlockHash hash) {
        BlockHash known = followed.get(height);
        return known == null ? height < height() : known.equals(hash);
    }

    /** Whether the wallet has processed the chain up to that block. Safe for every thread. */
    public boolean hasFollowed(long height, String hash) {
        BlockHash known = followed.get(height);
        return known != null && known.toHex().equals(hash);
    }

    /** The height of a followed block whose header is dated after a time, if one is known. */
    OptionalLong heightAfter(long timeMillis) {
        DatedBlock block = dated;
        if (block == null || !block.hash().equals(followed.get(block.height()))) {
            lacksDate = true;
            return OptionalLong.empty();
        }
        return block.timeMillis() > timeMillis ? OptionalLong.of(block.height()) : OptionalLong.empty();
    }

    /** Only hashes are stored, so the last block is read again if a deadline needs its time after a restart. */
    private void readDate(CanonicalChain chain) {
        if (lacksDate) {
            lacksDate = false;
            try {
                chain.block(height()).ifPresent(block -> dated = DatedBlock.of(block));
            } catch (UnknownHistoryException e) {
                LOG.debugf("deadlines wait for the next block: %s", e.getMessage());
            }
        }
    }

    /** The ledger time in the last round; the end of time if it is unknown. */
    public long ledgerMillis() {
        StatusView.LedgerView ledger = seen == null ? null : seen.ledger();
        return ledger == null ? Long.MAX_VALUE : ledger.timeMillis();
    }

    /** The status of the last round, if the wallet has followed its tip. */
    public Optional<StatusView> reachedTip() {
        return Optional.ofNullable(seen).filter(status -> hasFollowed(status.height(), status.tip()));
    }

    /** Whether the followed chain has another block at its height, or ends below it. */
    boolean contradicts(Block block) {
        BlockHash known = followed.get(block.height());
        return block.height() > height() || (known != null && !known.equals(block.hash()));
    }

    /**
     * Catches up with the best node.
     *
     * @param allNodesAnswer whether no known node is unreachable or silent
     * @return whether the node is on the chain followed; if not, nothing should be sent to it for now
     */
    boolean follow(CanonicalChain chain, boolean allNodesAnswer) {
        StatusView status = chain.status();
        if (!status.ready() || !network.toHex().equals(status.networkHash())) {
            // The node is syncing or has just left the network, so blocks that it lacks may still exist.
            return false;
        }
        recorded.resume();
        seen = status;
        stopsAtGap = false;
        try {
            boolean isOnChain = catchUp(chain, status, allNodesAnswer);
            if (status.height() > 0 && hasFollowed(status.height(), status.tip())) {
                rollback.reachedTip();
            }
            return isOnChain;
        } catch (NodeUnavailableException e) {
            if (!chain.everyNodeAnswered()) {
                gaps.log("following the chain waits: " + e.getMessage());
            }
            throw e;
        } finally {
            missingBlocks = Math.max(0, height() - status.height());
        }
    }

    /** The step of {@link #follow} for a node whose status the caller has checked. */
    public boolean catchUp(CanonicalChain chain, StatusView status, boolean allNodesAnswer) {
        BlockHash tip = BlockHash.fromHex(status.tip());
        if (followed.isEmpty()) {
            begin(chain, status, tip);
            return true;
        }
        if (tip.equals(followed.lastEntry().getValue())) {
            rollback.sawSameTip();
            readDate(chain);
            return true;
        }
        FollowedBlock fork = forks.find(chain, status.height(), followed);
        RollbackCheck.Outcome outcome = rollback.check(chain, status, fork, allNodesAnswer, ledgerMillis());
        if (outcome != RollbackCheck.Outcome.CONNECT) {
            return outcome == RollbackCheck.Outcome.NODE_LAGS;
        }
        try {
            connect(chain, fork, status.height(), new BigInteger(status.work()));
            return true;
        } catch (UnknownHistoryException e) {
            return skipUnavailable(chain, fork, status, e);
        }
    }

    /**
     * On a quorum network, connects the blocks up to a height that the best node has named. Such blocks are final, so
     * each costs one request. A block that does not continue the followed chain is left to {@link #follow}.
     */
    void extend(CanonicalChain chain, long tipHeight) {
        StatusView status = seen;
        if (!isQuorum || status == null || followed.isEmpty() || tipHeight <= height()) {
            return;
        }
        long target = Math.min(tipHeight, height() + MAX_BLOCKS_PER_ROUND);
        BigInteger work = new BigInteger(status.work());
        try {
            connect(chain, new FollowedBlock(height(), followed.lastEntry().getValue()), target, work);
        } catch (UnknownHistoryException e) {
            LOG.debugf("the next round handles missing blocks: %s", e.getMessage());
        }
    }

    /**
     * Starts following a new network. Without open transfers, its existing blocks contain no transfer of this wallet
     * that is not final.
     */
    private void begin(CanonicalChain chain, StatusView status, BlockHash tip) {
        List<FollowedBlock> first = new ArrayList<>();
        first.add(new FollowedBlock(0, network));
        boolean idle = writer.call(network, state -> state.open().count() == 0);
        if (idle && status.height() > 0) {
            if (status.height() > FIRST_MINED) {
                chain.hashAt(FIRST_MINED).ifPresent(hash -> first.add(new FollowedBlock(FIRST_MINED, hash)));
            }
            first.add(new FollowedBlock(status.height(), tip));
            requestHistorySearch();
        }
        recorded.commit(first.getFirst(), first, List.of(), new BigInteger(status.work()));
    }

    /** An account added while no node was available may have payments in the skipped blocks. */
    private void requestHistorySearch() {
        if (received.hasAccounts()) {
            received.requestSearch(network);
        }
    }

    private void connect(CanonicalChain chain, FollowedBlock shared, long tipHeight, BigInteger tipWork) {
        long target = Math.min(tipHeight, shared.height() + MAX_BLOCKS_PER_ROUND);
        FollowedBlock last = shared;
        List<Block> blocks = reader.after(chain, shared, target);
        while (!blocks.isEmpty()) {
            blocks.forEach(recent::add);
            dated = DatedBlock.of(blocks.getLast());
            List<FollowedBlock> connected = blocks.stream()
                    .map(block -> new FollowedBlock(block.height(), block.hash()))
                    .toList();
            // An announced height is unproven, so only blocks that were read add to the work of the status.
            BigInteger read = BigInteger.valueOf(isQuorum ? blocks.getLast().height() + 1 : 0);
            BigInteger work = recorded.bestWork().max(tipWork).max(read);
            if (!recorded.commit(last, connected, blocks, work) || blocks.size() < MAX_BLOCKS_PER_COMMIT) {
                // The next round handles whatever has ended a run early.
                return;
            }
            last = connected.getLast();
            try {
                blocks = reader.after(chain, last, target);
            } catch (UnknownHistoryException e) {
                // The caller would skip from the fork, and so abandon the blocks that were just connected.
                return;
            }
        }
    }

    /**
     * Skips blocks that no node has. Transfers that may be in them keep their state. These transfers and received
     * payments are looked up again when a node has every block. Held transfers from a backup can be found only by
     * reading blocks, so nothing is skipped while any exist.
     *
     * @return whether the node is on the chain followed
     */
    private boolean skipUnavailable(
            CanonicalChain chain, FollowedBlock shared, StatusView status, UnknownHistoryException why) {
        long fork = shared.height();
        if (writer.call(network, state -> state.open().all().stream().anyMatch(Transfer::isHeld))) {
            gaps.log("stopped following the chain at height " + fork
                    + ", because later blocks may pay held transfers of a backup: " + why.getMessage());
            stopsAtGap = true;
            return fork == height();
        }
        if (!isTrusted.test(chain)
                && !writer.call(network, state -> state.phase().allows(RecoveryNeed.COMPLETE_HISTORY))) {
            gaps.log("waiting for an own node before skipping blocks above " + fork
                    + ". Name all own nodes in rensa.wallet.own-nodes: " + why.getMessage());
            stopsAtGap = true;
            return false;
        }
        long last = chain.firstReadable(fork + 1, status.height()) - 1;
        Optional<BlockHash> hash = chain.hashAt(last);
        if (last <= fork || hash.isEmpty()) {
            return false;
        }
        LOG.warnf("skipping blocks %s to %s; payments in them are not known yet: %s", fork + 1, last, why.getMessage());
        if (writer.call(network, state -> state.leases().holdsChain())) {
            requestHistorySearch();
            history.blocksSkipped();
        }
        writer.run(network, state -> state.open().all().forEach(state.unchecked()::addUnwatched));
        List<FollowedBlock> passed = new ArrayList<>();
        if (fork < FIRST_MINED && last > FIRST_MINED) {
            chain.hashAt(FIRST_MINED).ifPresent(first -> passed.add(new FollowedBlock(FIRST_MINED, first)));
        }
        passed.add(new FollowedBlock(last, hash.get()));
        return recorded.commit(shared, passed, List.of(), recorded.bestWork().max(new BigInteger(status.work())));
    }
}
