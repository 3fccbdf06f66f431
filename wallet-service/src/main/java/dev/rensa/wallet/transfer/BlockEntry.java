package dev.rensa.wallet.transfer;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Applies connected and abandoned blocks to transfers. Runs on the writer thread. */
final class BlockEntry {

    private static final System.Logger LOG = System.getLogger(BlockEntry.class.getName());

    private BlockEntry() {}

    /** Updates the transfers in a block, including those that had already ended. */
    static void mine(Ledger ledger, Block block) {
        for (Transaction transaction : block.transactions()) {
            Optional<Transfer> transfer = ledger.find(transaction.id());
            if (transfer.isPresent()) {
                // A cancellation ends its transfer once it has enough confirmations: see {@link StalledTransferCheck}.
                if (transfer.get().state().isUnderWay() && transfer.get().isPaidBy(transaction)) {
                    mined(ledger, transfer.get(), transaction, block.height(), block.hash());
                }
            } else {
                ledger.findEnded(transaction)
                        .filter(ended -> ended.isPaidBy(transaction))
                        .ifPresent(ended -> revive(ledger, ended, transaction, block));
            }
        }
    }

    /** Marks the transfer as mined in the block. */
    static Transfer mined(Ledger ledger, Transfer transfer, Transaction transaction, long height, BlockHash block) {
        endRival(ledger, transfer, transaction.nonce());
        return ledger.step(
                transfer,
                transfer.mined(transaction, height, block, ledger.now()),
                "mined at height " + height + " in block " + block);
    }

    /**
     * Undoes the transfers in abandoned blocks.
     *
     * @param reopened the final transfers among them
     */
    static void undo(Ledger ledger, long fork, List<Transfer> reopened) {
        ledger.claim(reopened.stream().map(Transfer::sender).toList());
        for (Transfer transfer : ledger.open()) {
            Long height = transfer.height();
            if (transfer.state() == TransferState.MINED && height != null && height > fork) {
                sendBack(ledger, transfer);
            }
        }
        for (Transfer lost : reopened) {
            if (ledger.holds(lost.sender())) {
                reopen(ledger, lost);
            } else {
                // The replica that serves it may stop before it notices the loss.
                ledger.unchecked().addSender(lost.sender());
            }
        }
    }

    /**
     * Returns a lost final transfer to the nodes. It ends instead if another transfer has its nonce by now, because nodes
     * have the transaction of that one.
     *
     * @return the transfer if this call has opened it
     */
    static Optional<Transfer> reopen(Ledger ledger, Transfer lost) {
        long nonce = Objects.requireNonNull(lost.nonce(), "a final transfer has a nonce");
        Optional<Transfer> holder = ledger.holderOf(lost.sender(), nonce);
        if (holder.isEmpty()) {
            return Optional.of(sendBack(ledger, lost));
        }
        if (!holder.get().id().equals(lost.id())) {
            ledger.end(
                    lost,
                    TransferState.REPLACED,
                    "nonce-used",
                    "the chain lost its block, and transfer " + holder.get().id() + " has its nonce " + nonce
                            + ": request this transfer again when that one is final");
        }
        return Optional.empty();
    }

    /** Its block is no longer on the chain. */
    static Transfer sendBack(Ledger ledger, Transfer transfer) {
        return ledger.step(
                transfer,
                transfer.submitted(ledger.now()),
                "undone: its block " + transfer.block() + " at height " + transfer.height() + " was abandoned");
    }

    /** Finalises transfers with enough confirmations, and undoes those whose block was replaced. */
    static void settle(Ledger ledger, List<FollowedBlock> entered, int confirmations) {
        Map<Long, BlockHash> canonical = new HashMap<>();
        entered.forEach(block -> canonical.put(block.height(), block.hash()));
        long tipHeight = entered.getLast().height();
        for (Transfer transfer : ledger.open()) {
            Long height = transfer.height();
            if (transfer.state() != TransferState.MINED
                    || height == null
                    || ledger.unchecked().isUnconfirmed(transfer)) {
                continue;
            }
            BlockHash there = canonical.get(height);
            if (there != null && !there.equals(transfer.block())) {
                sendBack(ledger, transfer);
            } else {
                settle(ledger, transfer, tipHeight, confirmations);
            }
        }
    }

    /** Finalises a transfer in a block of the followed chain, if it has enough confirmations. */
    static void settle(Ledger ledger, Transfer mined, long tipHeight, int confirmations) {
        Long height = mined.height();
        if (height != null && tipHeight - height + 1 >= confirmations) {
            ledger.step(
                    mined,
                    mined.settled(ledger.now()),
                    confirmations + (confirmations == 1 ? " confirmation" : " confirmations"));
        }
    }

    /**
     * Reopens an ended transfer whose transaction was mined, for example when a chain returns after a reset. Another
     * transfer that got its nonce meanwhile can never be mined.
     */
    private static void revive(Ledger ledger, Transfer ended, Transaction transaction, Block block) {
        ledger.claim(List.of(ended.sender()));
        if (!ledger.holds(ended.sender())) {
            return;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "transfer {0} was marked as {1}, but it was mined at height {2}",
                ended.id(),
                ended.state().code(),
                block.height());
        endRival(ledger, ended, transaction.nonce());
        ledger.step(
                ended,
                ended.mined(transaction, block.height(), block.hash(), ledger.now()),
                "mined at height " + block.height() + " in block " + block.hash() + " although it had ended as "
                        + ended.state().code());
    }

    /** Other transfers with the nonce of a mined transfer can never be mined. */
    private static void endRival(Ledger ledger, Transfer mined, long nonce) {
        ledger.holderOf(mined.sender(), nonce)
                .filter(holder -> !holder.id().equals(mined.id()))
                .ifPresent(rival -> ledger.end(
                        rival,
                        TransferState.REPLACED,
                        "nonce-used",
                        "transfer " + mined.id() + " was mined with its nonce " + nonce
                                + ": request this transfer again"));
    }
}
