package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state of a transfer. Each step creates the next version.
 *
 * @param network block 0's hash of the network that it is for
 * @param account index of the sender in its wallet
 * @param kind {@link #PAYMENT} or {@link #GAP_FILLER}
 * @param idempotencyKey the client's key, if any
 * @param requestHash SHA-256 of the request, in hexadecimal: distinguishes a repeated request from a different one
 * @param mark the auxiliary randomness of its signatures, see {@link Marks}; null if it was accepted by a version that
 *     signed with fresh randomness
 * @param version steps so far, from 0
 * @param nonce from RESERVED on
 * @param transaction from SIGNED on: the one that is submitted to the nodes, or that was mined
 * @param former earlier ones of the same nonce that it replaces; one of them may be mined instead
 * @param height of the canonical block that holds it, when mined
 * @param block that block's hash
 * @param reasonCode why it ended, or why it waits
 * @param chain 0 for the current chain of the network; below 0 for one that ended on a chain which the network left
 *     when it was reset
 */
public record Transfer(
        TransferId id,
        BlockHash network,
        WalletId wallet,
        int account,
        PublicKey sender,
        String kind,
        Order order,
        @Nullable String idempotencyKey,
        String requestHash,
        @Nullable Hash mark,
        long createdAtMillis,
        TransferState state,
        int version,
        long updatedAtMillis,
        @Nullable Long nonce,
        @Nullable Transaction transaction,
        List<Transaction> former,
        @Nullable Long height,
        @Nullable BlockHash block,
        @Nullable String reasonCode,
        @Nullable String reason,
        int chain) {

    /** A transfer that a client requested. */
    public static final String PAYMENT = "payment";

    /** One mon from the sender to itself, to fill a nonce that others wait for. */
    public static final String GAP_FILLER = "mend";

    /** Reason code of a transfer that was unsigned in a backup and may have been paid since. */
    public static final String RESTORED = "restored";

    /** Reason of one that waits because the nodes and the database disagree about its account. */
    public static final String RECONCILING = "reconciling";

    /** Reason of one that was open when its network was reset. */
    public static final String NETWORK_RESET = "network-reset";

    /** Creates a transfer from a request. */
    static Transfer requested(TransferId id, TransferRequest request, String kind, long now) {
        return requested(id, request, Marks.of(request.from().wallet(), request.idempotencyKey(), id), kind, now);
    }

    /** The same with a mark that does not follow from the request alone. */
    static Transfer requested(TransferId id, TransferRequest request, @Nullable Hash mark, String kind, long now) {
        return new Transfer(
                id,
                request.network(),
                request.from().wallet(),
                request.from().index(),
                request.from().key(),
                kind,
                request.order(),
                request.idempotencyKey(),
                request.requestHash(),
                mark,
                now,
                TransferState.REQUESTED,
                0,
                now,
                null,
                null,
                List.of(),
                null,
                null,
                null,
                null,
                0);
    }

    /** Returns the transfer as it was accepted. */
    public Transfer asRequested() {
        return requested(
                id,
                new TransferRequest(
                        network,
                        new Account(wallet, account, sender, createdAtMillis, null),
                        order,
                        idempotencyKey,
                        requestHash,
                        Transition.CLIENT),
                mark,
                kind,
                createdAtMillis);
    }

    /** With the earlier transactions that the store keeps apart. */
    public Transfer withFormer(List<Transaction> earlier) {
        return copy(state, version, updatedAtMillis, nonce, transaction, earlier, height, block, reasonCode, reason);
    }

    /** The maximum cost to the sender, whichever of its transactions is mined. */
    public long cost() {
        long cost = order.cost().mon();
        if (transaction != null) {
            cost = Math.max(cost, transaction.cost().mon());
        }
        for (Transaction earlier : former) {
            cost = Math.max(cost, earlier.cost().mon());
        }
        return cost;
    }

    /** Highest fee that one of its transactions offers, in mon. */
    public long highestFee() {
        long fee = transaction == null ? order.fee().mon() : transaction.fee().mon();
        for (Transaction earlier : former) {
            fee = Math.max(fee, earlier.fee().mon());
        }
        return fee;
    }

    /** Whether a transaction pays what was ordered; one that only uses up the nonce does not. */
    boolean isPaidBy(Transaction candidate) {
        return order.isPaidBy(candidate);
    }

    /** Whether it is being cancelled. */
    public boolean isBeingCancelled() {
        return transaction != null && !isPaidBy(transaction);
    }

    /** Whether it ended before a network reset. The current chain does not contain it. */
    public boolean isOfFormerChain() {
        return chain < 0 || NETWORK_RESET.equals(reasonCode);
    }

    /** All its transactions, the current one first. */
    List<Transaction> transactions() {
        List<Transaction> all = new ArrayList<>();
        if (transaction != null) {
            all.add(transaction);
        }
        all.addAll(former);
        return all;
    }

    /** Whether it gets no nonce until it is known whether another wallet of the same keys paid it. */
    public boolean isHeld() {
        return state == TransferState.REQUESTED && RESTORED.equals(reasonCode);
    }

    /** The last height at which it may be paid; 0 for always. A recognised transaction has a height of its own. */
    long validUntil() {
        long last = order.validUntil();
        for (Transaction each : transactions()) {
            last = last == 0 || each.validUntil() == 0 ? 0 : Math.max(last, each.validUntil());
        }
        return last;
    }

    /** Waiting for a nonce, and not held. */
    Transfer released(long now) {
        return copy(TransferState.REQUESTED, version + 1, now, null, null, transactions(), null, null, null, null);
    }

    Transfer reserved(long reservedNonce, long now) {
        return copy(TransferState.RESERVED, version + 1, now, reservedNonce, null, former, null, null, null, null);
    }

    /** Signed, for the first time or with another transaction in the place of the current one. */
    Transfer signed(Transaction signed, long now) {
        return copy(
                TransferState.SIGNED,
                version + 1,
                now,
                signed.nonce(),
                signed,
                superseding(signed),
                null,
                null,
                null,
                null);
    }

    Transfer submitted(long now) {
        return copy(TransferState.SUBMITTED, version + 1, now, nonce, transaction, former, null, null, null, null);
    }

    Transfer mined(Transaction mined, long atHeight, BlockHash inBlock, long now) {
        return copy(
                TransferState.MINED,
                version + 1,
                now,
                mined.nonce(),
                mined,
                superseding(mined),
                atHeight,
                inBlock,
                null,
                null);
    }

    Transfer settled(long now) {
        return copy(TransferState.FINAL, version + 1, now, nonce, transaction, former, height, block, null, null);
    }

    Transfer ended(TransferState end, String code, String detail, long now) {
        return copy(end, version + 1, now, nonce, transaction, former, null, null, code, detail);
    }

    /** Keeps the state and records the reason. */
    Transfer waiting(String code, String detail, long now) {
        return copy(state, version + 1, now, nonce, transaction, former, height, block, code, detail);
    }

    private List<Transaction> superseding(Transaction next) {
        if (transaction == null || transaction.equals(next)) {
            return former;
        }
        List<Transaction> all = new ArrayList<>(former);
        all.add(transaction);
        all.remove(next);
        return List.copyOf(all);
    }

    private Transfer copy(
            TransferState nextState,
            int nextVersion,
            long now,
            @Nullable Long nextNonce,
            @Nullable Transaction nextTransaction,
            List<Transaction> nextFormer,
            @Nullable Long nextHeight,
            @Nullable BlockHash nextBlock,
            @Nullable String nextReasonCode,
            @Nullable String nextReason) {
        return new Transfer(
                id,
                network,
                wallet,
                account,
                sender,
                kind,
                order,
                idempotencyKey,
                requestHash,
                mark,
                createdAtMillis,
                nextState,
                nextVersion,
                now,
                nextNonce,
                nextTransaction,
                nextFormer,
                nextHeight,
                nextBlock,
                nextReasonCode,
                nextReason,
                nextState.isOpen() ? 0 : chain);
    }
}
