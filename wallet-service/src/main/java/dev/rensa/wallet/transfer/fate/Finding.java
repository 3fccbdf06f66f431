package dev.rensa.wallet.transfer.fate;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferId;

/** What has happened to a transfer, so that its fate must be decided. */
public sealed interface Finding {

    /** A finding that ends a transfer whatever the forgotten transactions are. */
    sealed interface Conclusive extends Finding {}

    /** It is to get a nonce. */
    record Due() implements Finding {}

    /** A client cancels it before it is signed. */
    record Cancelled() implements Finding {}

    /** A followed block has a transaction that pays it. */
    record InBlock(Transaction transaction, FollowedBlock block) implements Finding {}

    /**
     * A final block has a transaction with its nonce that does not pay it.
     *
     * @param isOwnCancellation whether that was signed for this transfer. No hidden block can have paid it afterwards
     */
    record NonceUsed(boolean isOwnCancellation) implements Finding {}

    /** Its nonce was used in a block that no node has. */
    record NonceHidden() implements Finding {}

    /**
     * The followed chain has passed its deadline.
     *
     * @param hasSeenAllBlocks whether this process has compared every block with it
     * @param isUnusedAtOwnNode whether an own node with that height reports its nonce as unused, and no node as used
     */
    record DeadlinePassed(long height, boolean hasSeenAllBlocks, boolean isUnusedAtOwnNode) implements Finding {}

    /** The wallet cannot sign it. It was compared with the forgotten transactions when it was due. */
    record Unsignable(String code, String detail) implements Conclusive {}

    /** Another transfer has its nonce. */
    record NonceOfOther(TransferId other) implements Conclusive {}

    /** The network has begun a new chain. */
    record NetworkReset() implements Conclusive {}

    /** It was final on a ledger that the wallet gave up, and that ledger has returned without it. */
    record MissingAfterReturn() implements Conclusive {}
}
