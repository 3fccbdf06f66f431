package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.step.StepKind;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Applies connected and abandoned blocks to transfers. Runs on the writer thread. */
final class BlockApplier {

    private static final Logger LOG = Logger.getLogger(BlockApplier.class);

    private BlockApplier() {}

    /** Updates the transfers in a block, including those that had already ended. */
    static void mine(WriterState state, Block block) {
        for (Transaction transaction : block.transactions()) {
            Optional<Transfer> transfer = state.open().find(transaction.id());
            if (transfer.isPresent()) {
                // A cancellation ends its transfer once it has enough confirmations: see {@link StalledTransferCheck}.
                if (transfer.get().state().isUnderWay() && transfer.get().isPaidBy(transaction)) {
                    mined(state.journal(), transfer.get(), transaction, block.height(), block.hash());
                }
            } else {
                state.journal()
                        .findEnded(transaction)
                        .filter(ended -> ended.isPaidBy(transaction))
                        .ifPresent(ended -> revive(state, ended, transaction, block));
            }
        }
    }

    /** Marks the transfer as mined in the block. */
    static Transfer mined(
            TransferJournal journal, Transfer transfer, Transaction transaction, long height, BlockHash block) {
        endRival(journal, transfer, transaction.nonce());
        return journal.step(
                transfer, transfer.mined(transaction, height, block, journal.now()), StepKind.minedIn(height, block));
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
                reopen(state.journal(), lost);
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
    static Optional<Transfer> reopen(TransferJournal journal, Transfer lost) {
        long nonce = Objects.requireNonNull(lost.nonce(), "a final transfer has a nonce");
        Optional<Transfer> holder = journal.open().queue(lost.sender()).holderOf(nonce);
        if (holder.isEmpty()) {
            return Optional.of(undoMining(journal, lost));
        }
        if (!holder.get().id().equals(lost.id())) {
            journal.end(
                    lost,
                    TransferState.REPLACED,
                    "nonce-used",
                    "the chain lost its block, and transfer " + holder.get().id() + " has its nonce " + nonce
                            + ": request this transfer again when that one is final");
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
    static void settle(TransferJournal journal, List<FollowedBlock> applied, int confirmations) {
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
                settle(journal, transfer, tipHeight, confirmations);
            }
        }
    }

    /** Finalises a transfer in a block of the followed chain, if it has enough confirmations. */
    static void settle(TransferJournal journal, Transfer mined, long tipHeight, int confirmations) {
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
    private static void revive(WriterState state, Transfer ended, Transaction transaction, Block block) {
        state.loader().claim(List.of(ended.sender()));
        if (!state.leases().holds(ended.sender())) {
            return;
        }
        LOG.warnf(
                "transfer %s was marked as %s, but it was mined at height %s",
                ended.id(), ended.state().code(), block.height());
        endRival(state.journal(), ended, transaction.nonce());
        state.journal()
                .step(
                        ended,
                        ended.mined(
                                transaction,
                                block.height(),
                                block.hash(),
                                state.journal().now()),
                        StepKind.minedIn(block.height(), block.hash()) + " although it had ended as "
                                + ended.state().code());
    }

    /** Other transfers with the nonce of a mined transfer can never be mined. */
    private static void endRival(TransferJournal journal, Transfer mined, long nonce) {
        journal.open()
                .queue(mined.sender())
                .holderOf(nonce)
                .filter(holder -> !holder.id().equals(mined.id()))
                .ifPresent(rival -> journal.end(
                        rival,
                        TransferState.REPLACED,
                        "nonce-used",
                        "transfer " + mined.id() + " was mined with its nonce " + nonce
                                + ": request this transfer again"));
    }
}
