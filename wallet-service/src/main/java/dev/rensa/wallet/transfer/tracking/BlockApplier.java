package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.fate.Finding;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Applies connected and abandoned blocks to transfers. Runs on the writer thread. */
public final class BlockApplier {

    private static final Logger LOG = Logger.getLogger(BlockApplier.class);

    private BlockApplier() {}

    /** Updates the transfers in a block, including those that had already ended. */
    static void markMined(WriterState state, Block block) {
        FollowedBlock position = new FollowedBlock(block.height(), block.hash());
        for (Transaction transaction : block.transactions()) {
            Optional<Transfer> transfer = state.open().find(transaction.id());
            if (transfer.isPresent()) {
                // A cancellation ends its transfer once it has enough confirmations: see {@link StalledTransferCheck}.
                if (transfer.get().state().isUnderWay() && transfer.get().isPaidBy(transaction)) {
                    state.verdicts().mined(transfer.get(), transaction, position, "");
                }
            } else {
                state.journal()
                        .findEnded(transaction)
                        .filter(ended -> ended.isPaidBy(transaction))
                        .ifPresent(ended -> revive(state, ended, transaction, position));
            }
        }
    }

    /**
     * Undoes the transfers in abandoned blocks.
     *
     * @param reopened the final transfers among them
     */
    static void undo(WriterState state, long fork, List<Transfer> reopened) {
        state.loader().claim(reopened.stream().map(Transfer::sender).toList());
        for (Transfer transfer : state.open().all()) {
            Long height = transfer.height();
            if (transfer.state() == TransferState.MINED && height != null && height > fork) {
                undoMining(state.journal(), transfer);
            }
        }
        for (Transfer lost : reopened) {
            if (state.leases().holds(lost.sender())) {
                reopen(state, lost);
            } else {
                // The replica that serves it may stop before it notices the loss.
                state.unchecked().addSender(lost.sender());
            }
        }
    }

    /**
     * Returns a lost final transfer to the nodes. It ends instead if another transfer has its nonce by now, because
     * nodes have the transaction of that one.
     *
     * @return the transfer if this call has opened it
     */
    public static Optional<Transfer> reopen(WriterState state, Transfer lost) {
        TransferJournal journal = state.journal();
        long nonce = Objects.requireNonNull(lost.nonce(), "a final transfer has a nonce");
        Optional<Transfer> holder = journal.open().queue(lost.sender()).holderOf(nonce);
        if (holder.isEmpty()) {
            return Optional.of(undoMining(journal, lost));
        }
        if (!holder.get().id().equals(lost.id())) {
            state.verdicts()
                    .conclude(lost, new Finding.NonceOfOther(holder.get().id()));
        }
        return Optional.empty();
    }

    /** Its block is no longer on the chain. */
    static Transfer undoMining(TransferJournal journal, Transfer transfer) {
        return journal.step(
                transfer,
                transfer.submitted(journal.now()),
                "undone: its block " + transfer.block() + " at height " + transfer.height() + " was abandoned");
    }

    /** Finalises transfers with enough confirmations, and undoes those whose block was replaced. */
    static void finaliseConfirmed(TransferJournal journal, List<FollowedBlock> applied, int confirmations) {
        Map<Long, BlockHash> canonical = new HashMap<>();
        applied.forEach(block -> canonical.put(block.height(), block.hash()));
        long tipHeight = applied.getLast().height();
        for (Transfer transfer : journal.open().all()) {
            Long height = transfer.height();
            if (transfer.state() != TransferState.MINED
                    || height == null
                    || journal.unchecked().isUnconfirmed(transfer)) {
                continue;
            }
            BlockHash there = canonical.get(height);
            if (there != null && !there.equals(transfer.block())) {
                undoMining(journal, transfer);
            } else {
                finaliseConfirmed(journal, transfer, tipHeight, confirmations);
            }
        }
    }

    /** Finalises a transfer in a block of the followed chain, if it has enough confirmations. */
    static void finaliseConfirmed(TransferJournal journal, Transfer mined, long tipHeight, int confirmations) {
        Long height = mined.height();
        if (height != null && tipHeight - height + 1 >= confirmations) {
            journal.step(
                    mined,
                    mined.settled(journal.now()),
                    confirmations + (confirmations == 1 ? " confirmation" : " confirmations"));
        }
    }

    /**
     * Reopens an ended transfer whose transaction was mined, for example when a chain returns after a reset. Another
     * transfer that got its nonce meanwhile can never be mined.
     */
    private static void revive(WriterState state, Transfer ended, Transaction transaction, FollowedBlock block) {
        state.loader().claim(List.of(ended.sender()));
        if (!state.leases().holds(ended.sender())) {
            return;
        }
        LOG.warnf(
                "transfer %s was marked as %s, but it was mined at height %s",
                ended.id(), ended.state().code(), block.height());
        state.verdicts()
                .mined(
                        ended,
                        transaction,
                        block,
                        " although it had ended as " + ended.state().code());
    }
}
