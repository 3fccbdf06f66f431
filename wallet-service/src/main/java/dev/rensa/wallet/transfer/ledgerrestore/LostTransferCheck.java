package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.progress.Task;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.UndecidedBlockException;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.tracking.BlockApplier;
import dev.rensa.wallet.transfer.tracking.ChainFollower;
import dev.rensa.wallet.transfer.writer.FailureLog;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/**
 * Reopens final transfers that the chain lost while another replica served their account. That replica may have stopped
 * before it noticed the loss. Not thread-safe.
 */
public final class LostTransferCheck {

    private static final FailureLog FAILURES = new FailureLog(LostTransferCheck.class);

    /** Senders that share the queries and the call of the writer. */
    private static final int BATCH = 100;

    private final TransferStore store;
    private final TransferWriter writer;
    private final Task monitor;
    private final Supplier<Optional<DivergenceNotice>> lastDivergence;

    public LostTransferCheck(
            TransferStore store,
            TransferWriter writer,
            Task monitor,
            Supplier<Optional<DivergenceNotice>> lastDivergence) {
        this.store = store;
        this.writer = writer;
        this.monitor = monitor;
        this.lastDivergence = lastDivergence;
    }

    /**
     * Checks the senders that this replica has taken over. An undecided sender is checked again in the next round.
     *
     * @return whether no lost transfer is known to be still stored as final
     */
    boolean compare(CanonicalChain chain, ChainFollower follower) {
        if (!writer.isShared() || follower.missingBlocks() > 0) {
            return follower.missingBlocks() == 0;
        }
        BlockHash network = follower.network();
        List<PublicKey> senders =
                writer.call(network, state -> state.unchecked().senders());
        List<PublicKey> doubtful = senders.stream()
                .gather(Gatherers.windowFixed(BATCH))
                .flatMap(some -> clearIntact(some, chain, follower).stream())
                .toList();
        boolean isComplete = true;
        for (PublicKey sender : doubtful) {
            try {
                isComplete &= lostOf(sender, chain, follower)
                        .map(lost -> writer.call(network, state -> reopen(state, sender, lost)))
                        .orElse(false);
            } catch (UndecidedBlockException e) {
                // The transfers of all other senders must go on.
                isComplete = false;
                FAILURES.log("lost transfers of assets wait: " + e.getMessage());
            }
        }
        return isComplete;
    }

    /** Ends the check of the senders whose last final transfer is on the chain, and returns the others. */
    private List<PublicKey> clearIntact(List<PublicKey> senders, CanonicalChain chain, ChainFollower follower) {
        Map<PublicKey, FollowedBlock> lastBlocks = store.lastFinalBlocks(follower.network(), senders);
        List<PublicKey> intact = new ArrayList<>();
        List<PublicKey> doubtful = new ArrayList<>();
        for (PublicKey sender : senders) {
            monitor.alive();
            FollowedBlock block = lastBlocks.get(sender);
            try {
                (block == null || isOnChain(block, chain, follower) ? intact : doubtful).add(sender);
            } catch (UndecidedBlockException _) {
                doubtful.add(sender);
            }
        }
        return writer.call(follower.network(), state -> {
            intact.forEach(state.unchecked()::removeSender);
            return doubtful;
        });
    }

    private static boolean isOnChain(FollowedBlock block, CanonicalChain chain, ChainFollower follower) {
        return follower.hasFollowed(block.height(), block.hash().toHex()) || chain.has(block);
    }

    /**
     * A sender's lost transfers, from the highest nonce down to the first transfer that the chain has. Absent if the
     * node may only lag.
     */
    private Optional<List<Transfer>> lostOf(PublicKey sender, CanonicalChain chain, ChainFollower follower) {
        List<Transfer> lost = new ArrayList<>();
        long below = Long.MAX_VALUE;
        while (true) {
            monitor.alive();
            Transfer transfer =
                    store.lastFinal(follower.network(), sender, below).orElse(null);
            // A transfer without a mark may be from before a network reset of which the database has no record.
            if (transfer == null || transfer.request().mark() == null) {
                return Optional.of(lost);
            }
            long height = Objects.requireNonNull(transfer.height(), "a final transfer has a height");
            BlockHash block = Objects.requireNonNull(transfer.block(), "a final transfer has a block");
            if (isOnChain(new FollowedBlock(height, block), chain, follower)) {
                return Optional.of(lost);
            }
            if ((chain.hashAt(height).isEmpty() || height > follower.height()) && !wentBackBelow(transfer, height)) {
                return Optional.empty();
            }
            lost.add(transfer);
            below = Objects.requireNonNull(transfer.nonce(), "a final transfer has a nonce");
        }
    }

    /** Whether the wallet has found that the chain lost this height since the transfer became final. */
    private boolean wentBackBelow(Transfer transfer, long height) {
        DivergenceNotice last =
                writer.call(transfer.network(), _ -> lastDivergence.get()).orElse(null);
        return last != null
                && last.type() == NoticeType.CHAIN_BEHIND
                && last.divergence().block().height() >= height
                && last.atMillis() >= transfer.status().updatedAtMillis();
    }

    private boolean reopen(WriterState state, PublicKey sender, List<Transfer> lost) {
        if (!lost.isEmpty()) {
            state.loader().claim(List.of(sender));
            if (!state.leases().holds(sender) || !lost.stream().allMatch(this::isUnchanged)) {
                return false;
            }
            // Blocks that were read already may contain it again.
            lost.forEach(transfer -> BlockApplier.reopen(state, transfer).ifPresent(state.unchecked()::add));
            state.journal().commit();
        }
        state.unchecked().removeSender(sender);
        return true;
    }

    private boolean isUnchanged(Transfer seen) {
        return store.find(seen.id())
                .filter(stored -> stored.version() == seen.version())
                .isPresent();
    }
}
