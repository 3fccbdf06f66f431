package dev.rensa.wallet.transfer;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.ChainReader;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.IncomeReader;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedStore;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows the canonical chain through reorganisations. Transfers in a connected block are mined. Transfers in an
 * abandoned block are undone and submitted again. Not thread-safe.
 */
final class ChainFollower {

    /** Maximum number of blocks per round, which limits its duration. */
    private static final int MAX_BLOCKS_A_ROUND = 500;

    /** Blocks committed together. */
    private static final int MAX_BLOCKS_A_COMMIT = 50;

    /** The first mined block is always kept. Its hash distinguishes a reset chain from a lagging one. */
    static final long FIRST_MINED = 1;

    private static final System.Logger LOG = System.getLogger(ChainFollower.class.getName());

    private final BlockHash network;
    private final TransferStore store;
    private final TransferWriter writer;
    private final ReceivedStore received;
    private final IncomeReader incomes;
    private final int confirmations;
    private final Heartbeat heartbeat;

    /**
     * Written by the tracker thread, or by the writer thread while the tracker waits for it. Other threads only read.
     */
    private final NavigableMap<Long, BlockHash> followed = new ConcurrentSkipListMap<>();

    private BigInteger bestWork;

    /**
     * The replica id under which this process stored the followed blocks; null if another process may have stored them.
     * The threading rule above applies.
     */
    private @Nullable ReplicaId writtenAs;

    private final FailureLog gaps = new FailureLog(ChainFollower.class);

    private final ChainResetDetector resetDetector = new ChainResetDetector();

    ChainFollower(
            Network network,
            TransferStore store,
            ReceivedStore received,
            TransferWriter writer,
            int confirmations,
            Heartbeat heartbeat) {
        this.network = network.hash();
        this.store = store;
        this.writer = writer;
        this.received = received;
        this.incomes = new IncomeReader(network.hash(), network::subsidyAt, received, heartbeat::beat);
        this.confirmations = confirmations;
        this.heartbeat = heartbeat;
        this.bestWork = BigInteger.ZERO;
        readWritten();
    }

    BlockHash network() {
        return network;
    }

    /** Height of the last block that was looked through, -1 before the first. */
    long height() {
        return followed.isEmpty() ? -1 : followed.lastKey();
    }

    /** Whether this block is on the followed chain, or too deep to be looked up or reorganised. */
    boolean stands(Block block) {
        return stands(block.height(), block.hash());
    }

    /** The same check for a block given by height and hash. */
    boolean stands(long height, BlockHash hash) {
        BlockHash known = followed.get(height);
        return known == null ? height < height() : known.equals(hash);
    }

    /** Whether the wallet has looked through the chain up to that block. Safe for every thread. */
    boolean hasFollowed(long height, String hash) {
        BlockHash known = followed.get(height);
        return known != null && known.toHex().equals(hash);
    }

    /** Whether the followed chain has another block at its height, or ends below it. */
    boolean contradicts(Block block) {
        BlockHash known = followed.get(block.height());
        return block.height() > height() || (known != null && !known.equals(block.hash()));
    }

    /**
     * Catches up with the best node.
     *
     * @return whether the node is on the chain followed; if not, nothing should be sent to it for now
     */
    boolean follow(ChainReader chain) {
        StatusView status = chain.status();
        if (!status.ready()) {
            // The node is syncing, so blocks that it lacks may still exist.
            return false;
        }
        BlockHash tip = BlockHash.fromHex(status.tip());
        if (followed.isEmpty()) {
            begin(chain, status, tip);
            return true;
        }
        if (tip.equals(followed.lastEntry().getValue())) {
            resetDetector.forget();
            return true;
        }
        long fork = fork(chain, status);
        if (fork == 0 && followed.lastKey() > 0 && hasLessWork(status)) {
            if (resetDetector.isCertain(chain, followed)) {
                reset(status);
            }
            return false;
        }
        resetDetector.forget();
        try {
            connect(chain, fork, status);
            return true;
        } catch (UnknownHistoryException e) {
            return passOver(chain, fork, status, e);
        }
    }

    /**
     * Starts following a new network. Without open transfers, its existing blocks contain no transfer of this wallet
     * that is not final.
     */
    private void begin(ChainReader chain, StatusView status, BlockHash tip) {
        List<FollowedBlock> first = new ArrayList<>();
        first.add(new FollowedBlock(0, network));
        boolean idle = WriterReplies.await(writer.with(network, ledger -> ledger.openCount() == 0));
        if (idle && status.height() > 0) {
            if (status.height() > FIRST_MINED) {
                chain.hashAt(FIRST_MINED).ifPresent(hash -> first.add(new FollowedBlock(FIRST_MINED, hash)));
            }
            first.add(new FollowedBlock(status.height(), tip));
            searchForWhatCameBefore();
        }
        commit(0, first, List.of(), new BigInteger(status.work()));
    }

    /** An account added while no node was available may have payments in the skipped blocks. */
    private void searchForWhatCameBefore() {
        if (received.hasAccounts()) {
            received.requestSearch(network);
        }
    }

    /** The highest followed block that the node has on its canonical chain; block 0 is always one. */
    private long fork(ChainReader chain, StatusView status) {
        for (Map.Entry<Long, BlockHash> entry : followed.descendingMap().entrySet()) {
            if (entry.getKey() == 0) {
                break;
            }
            if (entry.getKey() <= status.height()) {
                Optional<BlockHash> there = chain.hashAt(entry.getKey());
                if (there.isPresent() && there.get().equals(entry.getValue())) {
                    return entry.getKey();
                }
            }
        }
        return 0;
    }

    private boolean hasLessWork(StatusView status) {
        return new BigInteger(status.work()).compareTo(bestWork) < 0;
    }

    private void reset(StatusView status) {
        BigInteger work = new BigInteger(status.work());
        boolean isEntered = WriterReplies.await(writer.with(network, ledger -> {
            if (takesOver(ledger)) {
                return false;
            }
            ChainResetDetector.end(ledger);
            write(ledger, TransferStore.CHAIN_RESET, List.of(new FollowedBlock(0, network)), work, List.of());
            return true;
        }));
        if (isEntered) {
            followed.clear();
            followed.put(0L, network);
            bestWork = work;
        }
    }

    private void connect(ChainReader chain, long fork, StatusView status) {
        BigInteger work = bestWork.max(new BigInteger(status.work()));
        long disconnectFrom = fork;
        BlockHash parent = followed.get(fork);
        long target = Math.min(status.height(), fork + MAX_BLOCKS_A_ROUND);
        List<FollowedBlock> connected = new ArrayList<>();
        List<Block> blocks = new ArrayList<>();
        for (long height = fork + 1; height <= target; height++) {
            heartbeat.beat();
            Optional<Block> block = read(chain, height, fork);
            if (block.isEmpty() || !block.get().header().parent().equals(parent)) {
                // The chain changed during the read. The next round handles the change.
                break;
            }
            parent = block.get().hash();
            blocks.add(block.get());
            connected.add(new FollowedBlock(height, parent));
            if (connected.size() == MAX_BLOCKS_A_COMMIT) {
                if (!commit(disconnectFrom, connected, blocks, work)) {
                    return;
                }
                disconnectFrom = height;
                connected.clear();
                blocks.clear();
            }
        }
        if (!connected.isEmpty()) {
            commit(disconnectFrom, connected, blocks, work);
        }
    }

    /**
     * Reads a block to connect. A block that no node has matters only directly above the fork, so that blocks already
     * read are connected first.
     */
    private static Optional<Block> read(ChainReader chain, long height, long fork) {
        try {
            return chain.block(height);
        } catch (UnknownHistoryException e) {
            if (height == fork + 1) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /**
     * Skips blocks that no node has. Transfers that may be in them keep their state. These transfers and received
     * payments are looked up again when a node has every block. Held transfers from a backup can be found only by
     * reading blocks, so nothing is skipped while any exist.
     *
     * @return whether the node is on the chain followed
     */
    private boolean passOver(ChainReader chain, long fork, StatusView status, UnknownHistoryException why) {
        if (WriterReplies.await(
                writer.with(network, ledger -> ledger.open().stream().anyMatch(Transfer::isHeld)))) {
            gaps.log("stopped following the chain at height " + fork
                    + ", because later blocks may pay held transfers of a backup: " + why.getMessage());
            return fork == height();
        }
        long last = chain.firstReadable(fork + 1, status.height()) - 1;
        Optional<BlockHash> hash = chain.hashAt(last);
        if (last <= fork || hash.isEmpty()) {
            return false;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "skipping blocks {0} to {1}; payments in them are not known yet: {2}",
                fork + 1,
                last,
                why.getMessage());
        if (WriterReplies.await(writer.with(network, Ledger::keepsChain))) {
            searchForWhatCameBefore();
        }
        List<FollowedBlock> passed = new ArrayList<>();
        if (fork < FIRST_MINED && last > FIRST_MINED) {
            chain.hashAt(FIRST_MINED).ifPresent(first -> passed.add(new FollowedBlock(FIRST_MINED, first)));
        }
        passed.add(new FollowedBlock(last, hash.get()));
        return commit(fork, passed, List.of(), bestWork.max(new BigInteger(status.work())));
    }

    /** Records blocks. Returns false if another process stored different ones; the next round continues from those. */
    private boolean commit(long fork, List<FollowedBlock> connected, List<Block> blocks, BigInteger work) {
        List<FollowedBlock> entered = List.copyOf(connected);
        List<Block> brought = List.copyOf(blocks);
        List<ReceivedPayment> received = incomes.read(brought);
        boolean isEntered = WriterReplies.await(writer.with(network, ledger -> {
            if (takesOver(ledger)) {
                return false;
            }
            if (!followed.isEmpty() && fork < followed.lastKey()) {
                disconnect(ledger, fork);
            }
            brought.forEach(block -> BlockEntry.mine(ledger, block));
            BlockEntry.settle(ledger, entered, confirmations);
            write(ledger, fork, entered, work, received);
            return true;
        }));
        if (!isEntered) {
            return false;
        }
        followed.tailMap(fork, false).clear();
        entered.forEach(block -> followed.put(block.height(), block.hash()));
        while (followed.size() > TransferStore.MAX_FOLLOWED_BLOCKS) {
            Long oldest = followed.higherKey(FIRST_MINED);
            if (oldest == null) {
                break;
            }
            followed.remove(oldest);
        }
        bestWork = work;
        return true;
    }

    private void disconnect(Ledger ledger, long fork) {
        LOG.log(
                System.Logger.Level.INFO,
                "the chain was reorganised above height {0}; the previous tip was at {1}",
                fork,
                followed.lastKey());
        // Final transfers of a chain that was reset are above the fork too, but in blocks that were never on this
        // chain.
        List<Transfer> reopened = store.finalAbove(network, fork).stream()
                .filter(transfer -> Objects.equals(followed.get(transfer.height()), transfer.block()))
                .toList();
        ledger.claim(reopened.stream().map(Transfer::sender).toList());
        List<Transfer> gone = new ArrayList<>(reopened);
        ledger.open().stream()
                .filter(transfer -> transfer.state() == TransferState.MINED && isAbove(transfer, fork))
                .forEach(gone::add);
        gone.stream()
                .filter(transfer -> ledger.holds(transfer.sender()))
                .forEach(transfer -> BlockEntry.sendBack(ledger, transfer));
    }

    /**
     * Only one process records blocks and their payments. A successor continues from the stored blocks, even if it has
     * read further itself. Transfers that it saw in other blocks are checked against the chain again.
     */
    private boolean takesOver(Ledger ledger) {
        if (!ledger.keepsChain() || ledger.replica().equals(writtenAs)) {
            return false;
        }
        NavigableMap<Long, BlockHash> before = new TreeMap<>(followed);
        readWritten();
        writtenAs = ledger.replica();
        if (before.equals(followed)) {
            return false;
        }
        ledger.doubtAll();
        return true;
    }

    private void readWritten() {
        followed.clear();
        store.followed(network).forEach(block -> followed.put(block.height(), block.hash()));
        bestWork = bestWork.max(store.bestWork(network));
    }

    private void write(
            Ledger ledger, long fork, List<FollowedBlock> entered, BigInteger work, List<ReceivedPayment> received) {
        if (ledger.keepsChain()) {
            ledger.commit(fork, entered, work, new Income(received, confirmations, ledger.now()));
        } else {
            writtenAs = null;
            ledger.commit();
        }
    }

    private static boolean isAbove(Transfer transfer, long fork) {
        Long height = transfer.height();
        return height != null && height > fork;
    }
}
