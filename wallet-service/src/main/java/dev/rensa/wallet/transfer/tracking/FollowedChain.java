package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.IncomeReader;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Forgotten;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.Mempools;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The blocks that this process has followed. Applies new ones to the transfers, and stores them if this process holds
 * the chain. Written by the tracker thread, or by the writer thread while the tracker waits for it. Other threads only
 * read.
 */
public final class FollowedChain {

    private static final Logger LOG = Logger.getLogger(FollowedChain.class);

    private final BlockHash network;
    private final TransferStore store;
    private final ChainStore chainStore;
    private final TransferWriter writer;
    private final IncomeReader incomes;
    private final RecoveryPhase phase;
    private final int confirmations;
    private final NavigableMap<Long, BlockHash> followed = new ConcurrentSkipListMap<>();
    private BigInteger bestWork = BigInteger.ZERO;
    private boolean hasLostTransfers;

    /**
     * The replica id under which this process stored the followed blocks; null if another process may have stored them.
     */
    private @Nullable ReplicaId writtenAs;

    FollowedChain(
            BlockHash network,
            TransferStore store,
            ChainStore chainStore,
            TransferWriter writer,
            IncomeReader incomes,
            RecoveryPhase phase,
            int confirmations) {
        this.phase = phase;
        this.network = network;
        this.store = store;
        this.chainStore = chainStore;
        this.writer = writer;
        this.incomes = incomes;
        this.confirmations = confirmations;
        readWritten();
    }

    /** The hashes by height: blocks 0 and 1, and the latest ones. */
    public NavigableMap<Long, BlockHash> blocks() {
        return Collections.unmodifiableNavigableMap(followed);
    }

    /** The most work that the network was ever seen to have. */
    public BigInteger bestWork() {
        return bestWork;
    }

    /** Continues from the stored blocks if this process has begun to keep the chain, or has lost its lease. */
    public void resume() {
        writer.call(network, this::reloadAfterTakeover);
    }

    /** Begins again at block 0, because the network was reset. Returns the same as {@link #commit}. */
    public boolean reset(BigInteger work, Consumer<WriterState> endOpenTransfers) {
        boolean isApplied = writer.call(network, state -> {
            if (reloadAfterTakeover(state)) {
                return false;
            }
            endOpenTransfers.accept(state);
            write(
                    state,
                    TransferStore.CHAIN_RESET,
                    List.of(new FollowedBlock(0, network)),
                    work,
                    List.of(),
                    BlockEffects.NONE);
            return true;
        });
        if (isApplied) {
            followed.clear();
            followed.put(0L, network);
            bestWork = work;
        }
        return isApplied;
    }

    /**
     * Replaces the blocks above a fork.
     *
     * @param connected the new blocks; none if the chain ends at the fork
     * @param blocks those of them that were read
     * @return false if another process stored different ones; the next round continues from those
     */
    public boolean commit(FollowedBlock fork, List<FollowedBlock> connected, List<Block> blocks, BigInteger work) {
        List<FollowedBlock> applied = List.copyOf(connected);
        List<Block> bodies = List.copyOf(blocks);
        List<ReceivedPayment> payments = incomes.read(bodies);
        Optional<List<Transaction>> notOpenHere = notOpenHere(bodies);
        // A transfer is stored before its transaction is sent, so these answers stay true until the commit.
        Optional<List<Transaction>> forgotten = notOpenHere.map(each -> chainStore.unrecorded(network, each));
        RecoveryPhase.State before = phase.state();
        Mempools reported = phase.mempools();
        phase.review().noteBlocks(before, bodies, forgotten.orElse(List.of()));
        RequestIds income = new RequestIds(network, bodies, payments, notOpenHere.orElse(List.of()), chainStore);
        boolean isApplied = writer.call(network, state -> {
            if (reloadAfterTakeover(state) || (state.leases().holdsChain() && forgotten.isEmpty())) {
                return false;
            }
            if (!followed.isEmpty() && fork.height() < followed.lastKey()) {
                disconnect(state, fork.height());
            }
            List<ReceivedPayment> received = income.named(state.open());
            bodies.forEach(block -> BlockApplier.markMined(state, block));
            if (!applied.isEmpty()) {
                BlockApplier.finaliseConfirmed(state.journal(), applied, confirmations);
            }
            BlockEffects effects = effects(fork.height(), bodies, forgotten.orElse(List.of()), state);
            write(state, fork.height(), applied, work, received, effects);
            return true;
        });
        if (isApplied) {
            remember(fork, applied);
            bestWork = work;
            phase.review().notePaidElsewhere(before, reported, forgotten.orElse(List.of()));
        }
        return isApplied;
    }

    private void remember(FollowedBlock fork, List<FollowedBlock> applied) {
        followed.tailMap(fork.height(), false).clear();
        followed.put(fork.height(), fork.hash());
        applied.forEach(block -> followed.put(block.height(), block.hash()));
        while (followed.size() > TransferStore.MAX_FOLLOWED_BLOCKS) {
            followed.remove(Objects.requireNonNull(followed.higherKey(ChainFollower.FIRST_MINED)));
        }
    }

    /** The transactions that no open transfer of this process has; absent if another process keeps the chain. */
    private Optional<List<Transaction>> notOpenHere(List<Block> blocks) {
        return writer.call(
                network,
                state -> !state.leases().holdsChain()
                        ? Optional.empty()
                        : Optional.of(blocks.stream()
                                .flatMap(block -> block.transactions().stream())
                                .filter(transaction ->
                                        state.open().find(transaction.id()).isEmpty())
                                .toList()));
    }

    private BlockEffects effects(long fork, List<Block> blocks, List<Transaction> forgotten, WriterState state) {
        long now = state.journal().now();
        List<Divergence> divergences = new ArrayList<>();
        NavigableMap<Long, BlockHash> lost = followed.tailMap(fork, false);
        if (!lost.isEmpty() && isDeep(fork, lost)) {
            FollowedBlock tip =
                    new FollowedBlock(lost.lastKey(), lost.lastEntry().getValue());
            divergences.add(Divergence.behind(network, fork, tip, now));
        }
        // All wallets of a test network pay from the faucet's account.
        List<Transaction> unexpected = forgotten.stream()
                .filter(each -> !each.sender().equals(DevelopmentGenesis.faucet()))
                .toList();
        if (!unexpected.isEmpty()) {

            divergences.add(Divergence.ahead(network, blocks, unexpected, now));
        }
        boolean showsRollback = !unexpected.isEmpty() && !state.phase().knowsRollback();
        return BlockEffects.of(
                blocks, new Forgotten(forgotten, Forgotten.timesIn(blocks, unexpected), showsRollback), divergences);
    }

    /** Whether final blocks are lost. Of the blocks that are not kept, only those with payments count. */
    private boolean isDeep(long fork, NavigableMap<Long, BlockHash> lost) {
        return lost.size() >= confirmations
                || chainStore
                        .paymentBlockUpTo(network, lost.lastKey() - confirmations + 1)
                        .filter(block -> block.height() > fork)
                        .isPresent();
    }

    private void disconnect(WriterState state, long fork) {
        LOG.infof("the chain was reorganised above height %s; the previous tip was at %s", fork, followed.lastKey());
        List<Transfer> lost = lostAbove(fork);
        if (state.leases().holdsChain() && writer.isShared() && !lost.isEmpty()) {
            // The commit that drops the blocks must reopen all their transfers, because no later start would look for
            // them.
            state.leases().evictHolders(lost.stream().map(Transfer::sender).toList());
            lost = lostAbove(fork);
        }
        hasLostTransfers |= !lost.isEmpty();
        BlockApplier.undo(state, fork, lost);
    }

    private List<Transfer> lostAbove(long fork) {
        return store.finalAbove(network, fork).stream()
                .filter(this::wasFollowed)
                .toList();
    }

    /** Whether this process has ever dropped blocks with final transfers. */
    public boolean hasLostTransfers() {
        return hasLostTransfers;
    }

    /**
     * Whether a final transfer is on the followed chain. It is not if it is from before a reset, or if another replica
     * has found it on the new branch already.
     */
    private boolean wasFollowed(Transfer transfer) {
        long height = Objects.requireNonNull(transfer.height(), "a final transfer has a height");
        BlockHash known = followed.get(height);
        return known == null
                ? height < followed.lastKey() && !transfer.isOfFormerChain()
                : known.equals(transfer.block());
    }

    /**
     * Only one process records blocks and their payments. A successor continues from the stored blocks, even if it has
     * read further itself. Transfers that it saw in other blocks are checked against the chain again.
     */
    private boolean reloadAfterTakeover(WriterState state) {
        if (!state.leases().holdsChain() || state.leases().replica().equals(writtenAs)) {
            return false;
        }
        NavigableMap<Long, BlockHash> before = new TreeMap<>(followed);
        readWritten();
        writtenAs = state.leases().replica();
        if (before.equals(followed)) {
            return false;
        }
        state.loader().markAllUnchecked();
        return true;
    }

    private void readWritten() {
        followed.clear();
        store.followed(network).forEach(block -> followed.put(block.height(), block.hash()));
        bestWork = bestWork.max(store.bestWork(network));
    }

    private void write(
            WriterState state,
            long fork,
            List<FollowedBlock> applied,
            BigInteger work,
            List<ReceivedPayment> received,
            BlockEffects effects) {
        if (state.leases().holdsChain()) {
            state.journal()
                    .commit(
                            fork,
                            applied,
                            work,
                            new Income(received, confirmations, state.journal().now()),
                            effects);
            effects.divergences().forEach(each -> LOG.warn(each.detail()));
            if (effects.forgotten().showsRollback()) {
                state.phase().noticeRollback();
            }
            if (!effects.forgotten().transactions().isEmpty()) {
                state.forgottenPayments().reload();
            }
        } else {
            writtenAs = null;
            state.journal().commit();
        }
    }
}
