package dev.rensa.node.mempool;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.LedgerClock;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.protocol.execution.PolicyRules;
import dev.rensa.protocol.execution.Reservation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/** The admission rules that need at most the sender's account, and all rejection messages. Thread-safe. */
final class AdmissionRules {

    private final ChainView chain;
    private final LedgerClock ledger;
    private final MempoolLimits limits;
    private final int networkId;
    private final Amount minimumFee;

    AdmissionRules(ChainView chain, LedgerClock ledger, MempoolLimits limits) {
        this.ledger = ledger;
        this.chain = chain;
        this.limits = limits;
        this.networkId = Genesis.networkId(chain.networkHash());
        this.minimumFee = chain.genesis().minimumFee();
    }

    Amount minimumFee() {
        return minimumFee;
    }

    /** Checks the transaction's fields against the network and the head. */
    Optional<Rejection> checkForm(Transaction transaction) {
        // R-J5: also behind a nonce gap. A node of an earlier release would ban whoever relays a joint transaction.
        Optional<Rejection> tooEarly =
                transaction.joint().flatMap(_ -> ledger.nextBlock().checkJoint(transaction));
        if (tooEarly.isPresent()) {
            return chain.genesis().quorum().isPresent()
                    ? tooEarly
                    : reject(RejectionReason.UNKNOWN_VERSION, "a network that mines has no joint accounts");
        }
        if (transaction instanceof AssetTransaction && !ledger.nextBlock().hasAssets()) {
            return reject(
                    RejectionReason.UNKNOWN_VERSION, "transaction version 2 is unknown; this network uses version 1");
        }
        if (transaction.networkId() != networkId) {
            return reject(
                    RejectionReason.WRONG_NETWORK,
                    "the transaction is for network " + hex(transaction.networkId()) + ", this node is on network "
                            + hex(networkId));
        }
        if (transaction.fee().isLessThan(minimumFee)) {
            return reject(
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "the fee is " + transaction.fee() + "; this network's genesis requires at least " + minimumFee);
        }
        // R-J7: also behind a nonce gap. A stranger could otherwise replace or block the transactions of any account.
        Optional<Rejection> foreign = PolicyRules.check(transaction, chain);
        if (foreign.isPresent()) {
            return foreign;
        }
        int blockBytes = chain.genesis().maxBlockBytes();
        if (transaction.size() > blockBytes) {
            return reject(
                    RejectionReason.SIZE_LIMIT,
                    "the transaction has " + transaction.size() + " bytes, but a block of this network holds at most "
                            + blockBytes
                            + (transaction instanceof AssetTransaction ? ": send fewer operations together" : ""));
        }
        return switch (transaction) {
            case CoinTransaction coin -> checkHeight(coin);
            case AssetTransaction assets -> checkAssets(assets);
        };
    }

    private Optional<Rejection> checkHeight(CoinTransaction transaction) {
        long nextHeight = chain.head().height() + 1;
        if (transaction.isExpiredAt(nextHeight, 0)) {
            return reject(
                    RejectionReason.EXPIRED,
                    "the transaction was valid until " + transaction.deadline() + "; the next block has height "
                            + nextHeight);
        }
        return Optional.empty();
    }

    private Optional<Rejection> checkAssets(AssetTransaction transaction) {
        BlockContext next = ledger.nextBlock();
        // R-A16: also behind a nonce gap. A node of an earlier release would ban whoever relays such an operation.
        for (int i = 0; i < transaction.operations().size(); i++) {
            OperationKind kind = transaction.operations().get(i).kind();
            if (RulesVersion.of(kind) > next.rules()) {
                return Optional.of(OperationRules.needsLaterRules(kind, next).inOperation(i, kind.code()));
            }
        }
        if (transaction.isExpiredAt(0, next.timeMillis())) {
            return Optional.of(expired(transaction, next));
        }
        // R-A3: checked before the signature, and also for a transaction that cannot be applied yet.
        return chain.knows(transaction.sender())
                ? Optional.empty()
                : reject(
                        RejectionReason.UNKNOWN_SENDER,
                        "the sender has never received coins or assets, so it may not send");
    }

    static Rejection expired(AssetTransaction transaction, BlockContext next) {
        return new Rejection(
                RejectionReason.EXPIRED,
                "the transaction was valid until " + transaction.deadline() + "; the ledger time is "
                        + Instant.ofEpochMilli(next.timeMillis()));
    }

    /** Checks the nonce against the sender's account. */
    Optional<Rejection> checkNonce(Transaction transaction, AccountState account) {
        long next = account.nextNonce();
        if (transaction.nonce() < next) {
            return reject(
                    RejectionReason.NONCE_TOO_LOW,
                    "nonce " + transaction.nonce() + " is spent; the account's next nonce is " + next);
        }
        if (transaction.nonce() - next > limits.maxNonceGap()) {
            return reject(
                    RejectionReason.NONCE_TOO_FAR_AHEAD,
                    "nonce " + transaction.nonce() + " is " + (transaction.nonce() - next)
                            + " beyond the account's next nonce " + next + "; rensa.mempool.max-nonce-gap is "
                            + limits.maxNonceGap() + ": send the earlier nonces first");
        }
        return Optional.empty();
    }

    /** R-T9: the coins that the pending transactions leave cover this one. */
    static Optional<Rejection> checkFunds(Transaction transaction, AccountState account, Reservation reserved) {
        if (reserved.hasRoomFor(transaction, account)) {
            return Optional.empty();
        }
        return reject(
                RejectionReason.INSUFFICIENT_FUNDS,
                "amount and fee need " + transaction.cost() + ", but " + reserved.available(account)
                        + " are available: a balance of " + account.balance().mon() + " less "
                        + reserved.debits().mon() + " that pending transactions spend");
    }

    /**
     * The coins that the pending transactions leave cover the fees of all queued ones. An offer that would be pending is
     * exempt, so that a sender can always fill its gap.
     */
    static Optional<Rejection> checkQueuedFees(Transaction transaction, SenderQueue queue) {
        long others = queue.queuedFeesExcept(transaction.nonce());
        Amount available = queue.view().pendingBalance();
        if (transaction.nonce() <= queue.pendingEnd() || transaction.fee().mon() <= available.mon() - others) {
            return Optional.empty();
        }
        return reject(
                RejectionReason.INSUFFICIENT_FUNDS,
                "the fee is " + transaction.fee() + ", and the sender's other queued transactions offer " + others
                        + " mon, but only " + available + " are available");
    }

    /** A replacement must pay 10% more, and at least 1 mon more, so that replacing is not free. */
    static Optional<Rejection> checkReplacement(Transaction offered, Transaction present) {
        long fee = present.fee().mon();
        long increase = Math.max(1, Math.ceilDiv(fee, 10));
        long needed = fee > Long.MAX_VALUE - increase ? Long.MAX_VALUE : fee + increase;
        if (offered.fee().mon() >= needed) {
            return Optional.empty();
        }
        return reject(
                RejectionReason.REPLACEMENT_FEE_TOO_LOW,
                "nonce " + offered.nonce() + " is used by transaction " + present.id() + " with a fee of "
                        + present.fee() + "; replacing it needs a fee of at least " + needed + " mon");
    }

    Rejection senderLimit() {
        return new Rejection(
                RejectionReason.SENDER_LIMIT,
                "this sender has too many waiting transactions: rensa.mempool.max-per-sender is "
                        + limits.maxPerSender() + ". Send it again once some of them are mined");
    }

    Rejection full(long neededFee) {
        return new Rejection(
                RejectionReason.MEMPOOL_FULL,
                "the mempool is full: rensa.mempool.max-bytes is " + limits.maxBytes()
                        + ". A transaction of this size needs a fee of at least " + neededFee
                        + " mon; GET /fees shows current fees");
    }

    Rejection queueOfSenderFull(long missingNonce) {
        return new Rejection(
                RejectionReason.SENDER_LIMIT,
                "the queued transactions of one sender may have " + limits.maxQueuedBytesPerSender()
                        + " bytes, a sixteenth of rensa.mempool.max-bytes. Send it again once nonce " + missingNonce
                        + " is pending");
    }

    Rejection queueFull(long missingNonce) {
        return new Rejection(
                RejectionReason.MEMPOOL_FULL,
                "the mempool has no room for more queued transactions: rensa.mempool.max-bytes is " + limits.maxBytes()
                        + ", and they get at most an eighth. Send it again once nonce " + missingNonce + " is pending");
    }

    Rejection fairShareUsed() {
        return new Rejection(
                RejectionReason.MEMPOOL_FULL,
                "the mempool is full, and this sender has its share of it: rensa.mempool.max-bytes is "
                        + limits.maxBytes() + ". Send it again once some of this sender's transactions are mined");
    }

    Rejection freeShareFull() {
        return new Rejection(
                RejectionReason.MEMPOOL_FULL,
                "transactions of version 2 with the minimum fee have used up their half of the mempool: "
                        + "rensa.mempool.max-bytes is " + limits.maxBytes()
                        + ". Send it again later, or with a fee above " + minimumFee);
    }

    private static Optional<Rejection> reject(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }

    private static String hex(int networkId) {
        return HexFormat.of().toHexDigits(networkId);
    }
}
