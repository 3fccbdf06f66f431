package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The immutable state of an outgoing payment or asset request. Each state transition creates the next version.
 *
 * @param minedIn the canonical block that holds it, in the states MINED and FINAL
 */
public record Transfer(
        TransferId id,
        Payer payer,
        Request request,
        Status status,
        Signing signing,
        @Nullable FollowedBlock minedIn) {

    /** A transfer that a client requested. */
    public static final String PAYMENT = "payment";

    /** Operations on assets that a client requested. */
    public static final String ASSETS = "assets";

    /**
     * A transfer that fills a nonce gap or triggers a block. The sender pays itself 1 mon (the smallest coin unit), or
     * sends a transaction without operations.
     */
    public static final String GAP_FILLER = "mend";

    /** Reason code of a transfer that was unsigned in a backup and may have been paid since. */
    public static final String RESTORED = "restored";

    /** Reason code of a transfer that waits until the wallet knows the account's transaction history. */
    public static final String RECONCILING = "reconciling";

    /** Reason code of a transfer that waits because the wallet cannot find some of the account's transactions. */
    public static final String UNEXPLAINED_NONCES = "unexplained-nonces";

    /** Reason code of a transfer that was open when the network was reset. */
    public static final String NETWORK_RESET = "network-reset";

    /**
     * The account that pays.
     *
     * @param network the hash of the network's block 0
     * @param account index of the sender in its wallet
     */
    public record Payer(BlockHash network, WalletId wallet, int account, PublicKey sender) {}

    /**
     * What was requested. It never changes, except that an erasure removes its note.
     *
     * @param kind {@link #PAYMENT}, {@link #ASSETS} or {@link #GAP_FILLER}
     * @param hash SHA-256 of the request, in hexadecimal: distinguishes a repeated request from a different one
     * @param mark the BIP-340 auxiliary randomness by which the wallet recognises the request's transactions after a
     *     data loss, see {@link Marks}; null if an older release accepted the request
     */
    public record Request(
            String kind,
            Order order,
            @Nullable String idempotencyKey,
            String hash,
            @Nullable Hash mark,
            long createdAtMillis,
            RequestNote note) {
        /** Creates a request without a note. */
        public Request(
                String kind,
                Order order,
                @Nullable String idempotencyKey,
                String hash,
                @Nullable Hash mark,
                long createdAtMillis) {
            this(kind, order, idempotencyKey, hash, mark, createdAtMillis, RequestNote.NONE);
        }
    }

    /**
     * The result of the last step.
     *
     * @param version steps so far, from 0
     * @param reason why it ended, or why it waits
     * @param chain 0 for the current chain of the network; below 0 for one that ended on a chain which the network left
     *     when it was reset
     */
    public record Status(
            TransferState state,
            int version,
            long updatedAtMillis,
            @Nullable Reason reason,
            int chain) {

        private Status next(TransferState next, long now) {
            return next(next, null, now);
        }

        /** An open transfer always belongs to the current chain. */
        private Status next(TransferState next, @Nullable Reason why, long now) {
            return new Status(next, version + 1, now, why, next.isOpen() ? 0 : chain);
        }
    }

    /** A code for programs and a sentence for people. */
    public record Reason(String code, @Nullable String detail) {}

    /**
     * The nonce and the transactions that were signed.
     *
     * @param nonce from RESERVED on
     * @param transaction from SIGNED on: the one that is submitted to the nodes, or that was mined
     * @param former earlier ones that it replaces; one of them may be mined instead
     * @param obstacles why the wallet left operations out of the last transaction that it signed
     */
    public record Signing(
            @Nullable Long nonce,
            @Nullable Transaction transaction,
            List<Transaction> former,
            List<Obstacle> obstacles) {

        public Signing(@Nullable Long nonce, @Nullable Transaction transaction, List<Transaction> former) {
            this(nonce, transaction, former, List.of());
        }

        private static Signing unsigned(@Nullable Long nonce, List<Transaction> former) {
            return new Signing(nonce, null, former);
        }

        /** Makes a transaction the current one. The one that it replaces becomes a former one. */
        private Signing with(Transaction next) {
            if (transaction == null || transaction.equals(next)) {
                return new Signing(next.nonce(), next, former, obstacles);
            }
            List<Transaction> all = new ArrayList<>(former);
            all.add(transaction);
            all.remove(next);
            return new Signing(next.nonce(), next, List.copyOf(all), obstacles);
        }
    }

    /** Creates a transfer from a request. */
    public static Transfer requested(TransferId id, TransferRequest request, String kind, long now) {
        return requested(id, request, Marks.of(request.from().wallet(), request.idempotencyKey(), id), kind, now);
    }

    /** Creates a transfer of a payout (a batch of payments). The mark derives from the idempotency key and line. */
    public static Transfer requested(TransferId id, TransferRequest request, Hash mark, String kind, long now) {
        Account from = request.from();
        return requested(
                id,
                new Payer(request.network(), from.wallet(), from.index(), from.key()),
                new Request(
                        kind,
                        request.order(),
                        request.idempotencyKey(),
                        request.requestHash(),
                        mark,
                        now,
                        request.note()));
    }

    private static Transfer requested(TransferId id, Payer payer, Request request) {
        Status status = new Status(TransferState.REQUESTED, 0, request.createdAtMillis(), null, 0);
        return new Transfer(id, payer, request, status, Signing.unsigned(null, List.of()), null);
    }

    /** Returns the transfer as it was accepted. */
    public Transfer asRequested() {
        return requested(id, payer, request);
    }

    /** Returns a copy with the replaced transactions, which the store loads from a separate table. */
    public Transfer withFormer(List<Transaction> former) {
        return new Transfer(
                id, payer, request, status, new Signing(nonce(), transaction(), former, signing.obstacles()), minedIn);
    }

    /** With the reasons why its next transaction leaves operations out. */
    public Transfer withObstacles(List<Obstacle> obstacles) {
        return new Transfer(
                id, payer, request, status, new Signing(nonce(), transaction(), signing.former(), obstacles), minedIn);
    }

    /** A new request with the lots or the fee that were chosen for it. */
    public Transfer withOrder(Order chosen) {
        return requested(
                id,
                payer,
                new Request(
                        request.kind(),
                        chosen,
                        request.idempotencyKey(),
                        request.hash(),
                        request.mark(),
                        request.createdAtMillis(),
                        request.note()));
    }

    /** Returns the transfer to REQUESTED, without a nonce and without a {@linkplain #isHeld hold}. */
    public Transfer released(long now) {
        return unmined(status.next(TransferState.REQUESTED, now), Signing.unsigned(null, transactions()));
    }

    public Transfer reserved(long nonce, long now) {
        return unmined(status.next(TransferState.RESERVED, now), Signing.unsigned(nonce, signing.former()));
    }

    /** Signed, for the first time or with another transaction in the place of the current one. */
    public Transfer signed(Transaction signed, long now) {
        return unmined(status.next(TransferState.SIGNED, now), signing.with(signed));
    }

    public Transfer submitted(long now) {
        return unmined(status.next(TransferState.SUBMITTED, now), signing);
    }

    public Transfer mined(Transaction mined, long height, BlockHash block, long now) {
        Status next = status.next(TransferState.MINED, now);
        return new Transfer(id, payer, request, next, signing.with(mined), new FollowedBlock(height, block));
    }

    public Transfer settled(long now) {
        return with(status.next(TransferState.FINAL, now));
    }

    public Transfer ended(TransferState end, String code, String detail, long now) {
        return unmined(status.next(end, new Reason(code, detail), now), signing);
    }

    /** Keeps the state and records the reason. */
    public Transfer waiting(String code, String detail, long now) {
        return with(status.next(state(), new Reason(code, detail), now));
    }

    private Transfer with(Status next) {
        return new Transfer(id, payer, request, next, signing, minedIn);
    }

    private Transfer unmined(Status next, Signing nextSigning) {
        return new Transfer(id, payer, request, next, nextSigning, null);
    }

    public BlockHash network() {
        return payer.network();
    }

    public WalletId wallet() {
        return payer.wallet();
    }

    public PublicKey sender() {
        return payer.sender();
    }

    public Order order() {
        return request.order();
    }

    public TransferState state() {
        return status.state();
    }

    public int version() {
        return status.version();
    }

    public @Nullable String reasonCode() {
        return status.reason() == null ? null : status.reason().code();
    }

    public @Nullable String reason() {
        return status.reason() == null ? null : status.reason().detail();
    }

    public @Nullable Long nonce() {
        return signing.nonce();
    }

    public @Nullable Transaction transaction() {
        return signing.transaction();
    }

    public @Nullable Long height() {
        return minedIn == null ? null : minedIn.height();
    }

    public @Nullable BlockHash block() {
        return minedIn == null ? null : minedIn.hash();
    }

    /** All its transactions, the current one first. */
    public List<Transaction> transactions() {
        List<Transaction> all = new ArrayList<>();
        if (signing.transaction() != null) {
            all.add(signing.transaction());
        }
        all.addAll(signing.former());
        return all;
    }

    /** The maximum cost to the sender, whichever of its transactions is mined. */
    public long cost() {
        long cost = order().cost().mon();
        for (Transaction each : transactions()) {
            cost = Math.max(cost, each.cost().mon());
        }
        return cost;
    }

    /** Highest fee that one of its transactions offers, in mon. */
    public long highestFee() {
        long fee = signing.transaction() == null ? order().fee().mon() : 0;
        for (Transaction each : transactions()) {
            fee = Math.max(fee, each.fee().mon());
        }
        return fee;
    }

    /**
     * The fee that a replacement must exceed. For coins it is the highest one offered so far. For assets it is that of the
     * current transaction, because nodes have dropped an earlier one that the ledger refused, whatever its fee.
     */
    public long competingFee() {
        return signing.transaction() instanceof AssetTransaction current
                ? current.fee().mon()
                : highestFee();
    }

    /**
     * The last height at which it may be paid; 0 for always. That can be later than its order says, if the wallet has found
     * a transaction that it signed for the same request before the database lost it.
     */
    public long validUntil() {
        long last = order() instanceof Order.Coins coins ? coins.validUntil() : 0;
        for (Transaction each : transactions()) {
            last = later(last, each instanceof CoinTransaction coin ? coin.validUntil() : 0);
        }
        return last;
    }

    /** The same for assets, as a ledger time. */
    public long validUntilMillis() {
        long last = order() instanceof Order.Assets assets ? assets.operations().validUntilMillis() : 0;
        for (Transaction each : transactions()) {
            last = later(last, each instanceof AssetTransaction it ? it.validUntilMillis() : 0);
        }
        return last;
    }

    private static long later(long deadline, long other) {
        return deadline == 0 || other == 0 ? 0 : Math.max(deadline, other);
    }

    /** The operations of the current transaction, or the planned operations before signing. Empty for coins. */
    public List<AssetOperation> paidOperations() {
        if (signing.transaction() instanceof AssetTransaction signed) {
            return signed.operations();
        }
        return order() instanceof Order.Assets assets ? assets.operations().plan() : List.of();
    }

    /** Its order with the fee and the lots of its current transaction, and with the latest deadline that was signed. */
    public Order offeredOrder() {
        Transaction signed = signing.transaction();
        return switch (signed == null ? order() : order().withFee(signed.fee())) {
            case Order.Coins coins -> coins.withValidUntil(validUntil());
            case Order.Assets assets -> assets.withPlan(paidOperations()).withDeadline(validUntilMillis());
        };
    }

    /** The number of lines of a payout that its current transaction does not pay. */
    public int linesLeftOut() {
        return order() instanceof Order.Assets assets ? assets.operations().linesMissingIn(paidOperations()) : 0;
    }

    /** Whether a transaction pays what was ordered; one that only uses up the nonce does not. */
    public boolean isPaidBy(Transaction candidate) {
        return order().isPaidBy(candidate);
    }

    public boolean isBeingCancelled() {
        return signing.transaction() != null && !isPaidBy(signing.transaction());
    }

    /**
     * Whether the wallet's clock has passed the expiry of its coins, so that it is to be cancelled. A payment of 1 mon to
     * the sender itself without a memo is never overdue, because its cancellation would be the same payment.
     */
    public boolean isOverdue(long now) {
        return order() instanceof Order.Coins coins
                && coins.expiresAtMillis() != Order.Coins.NO_EXPIRY
                && now > coins.expiresAtMillis()
                && !coins.isSelfPaymentOf(sender());
    }

    /**
     * Whether the transfer is one request whose operations succeed separately. The transfers of a payout are also
     * separable, but have no idempotency key.
     */
    public boolean isBundle() {
        return order() instanceof Order.Assets assets
                && assets.operations().isSeparable()
                && request.idempotencyKey() != null;
    }

    /** The time from its acceptance to its last step. The clocks of two replicas can differ, but it is never negative. */
    public long elapsedMillis() {
        return Math.max(0, status.updatedAtMillis() - request.createdAtMillis());
    }

    public boolean isGapFiller() {
        return request.kind().equals(GAP_FILLER);
    }

    /** Whether it ended before a network reset. The current chain does not contain it. */
    public boolean isOfFormerChain() {
        return status.chain() < 0 || NETWORK_RESET.equals(reasonCode());
    }

    /** Whether it gets no nonce until it is known whether another wallet of the same keys paid it. */
    public boolean isHeld() {
        return state() == TransferState.REQUESTED && RESTORED.equals(reasonCode());
    }
}
