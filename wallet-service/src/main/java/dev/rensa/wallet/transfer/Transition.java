package dev.rensa.wallet.transfer;

import dev.rensa.protocol.transaction.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * A step to record: the resulting transfer, the actor and the cause.
 *
 * @param actor {@link #WALLET}, or the client that requested the step
 * @param cause a sentence for the audit log, without secrets
 * @param superseded the transaction that this step replaces; it may still be mined
 * @param approval id of the approval that becomes the transfer with this step, if one does
 * @param keepsTransaction whether nonce and transaction are known to be the same as before the step
 * @param recognises whether the transaction was stored as unknown until this step
 */
public record Transition(
        Transfer after,
        String actor,
        String cause,
        @Nullable Transaction superseded,
        @Nullable String approval,
        boolean keepsTransaction,
        boolean recognises) {

    /** The wallet itself: its writer, its tracker, or what it saw of nodes and chain. */
    public static final String WALLET = "wallet";

    /** A client without a name. */
    public static final String CLIENT = "client";

    /** Creates a step that may change every column. */
    public Transition(
            Transfer after, String actor, String cause, @Nullable Transaction superseded, @Nullable String approval) {
        this(after, actor, cause, superseded, approval, false, false);
    }

    /** Creates a step without an approval. Only the first step of an approved transfer has one. */
    public Transition(Transfer after, String actor, String cause, @Nullable Transaction superseded) {
        this(after, actor, cause, superseded, null);
    }
}
