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
 * @param recognises whether the transaction was stored as forgotten until this step
 * @param companion what the request stores together with this step
 * @param attempt the attempt of a client that this step accepts
 */
public record Transition(
        Transfer after,
        String actor,
        String cause,
        @Nullable Transaction superseded,
        @Nullable String approval,
        boolean keepsTransaction,
        boolean recognises,
        @Nullable Companion companion,
        @Nullable Attempt attempt) {

    /** The wallet itself: its writer, its tracker, or what it saw of nodes and chain. */
    public static final String WALLET = "wallet";

    /** A client without a name. */
    public static final String CLIENT = "client";

    /** The first step of a transfer that a client has requested. */
    public static Transition accepted(Transfer transfer, TransferRequest request) {
        return new Transition(
                transfer,
                request.actor(),
                "accepted",
                null,
                request.approval(),
                false,
                false,
                request.companion(),
                null);
    }

    /** The same step as the acceptance of an attempt. */
    public Transition accepting(@Nullable Attempt accepted) {
        return new Transition(
                after, actor, cause, superseded, approval, keepsTransaction, recognises, companion, accepted);
    }

    /** Creates a step without a companion. */
    public Transition(
            Transfer after,
            String actor,
            String cause,
            @Nullable Transaction superseded,
            @Nullable String approval,
            boolean keepsTransaction,
            boolean recognises) {
        this(after, actor, cause, superseded, approval, keepsTransaction, recognises, null, null);
    }

    /** Creates a step that may change every column. */
    public Transition(
            Transfer after, String actor, String cause, @Nullable Transaction superseded, @Nullable String approval) {
        this(after, actor, cause, superseded, approval, false, false);
    }

    /** Creates a step without an approval. Only the first step of an approved transfer has one. */
    public Transition(Transfer after, String actor, String cause, @Nullable Transaction superseded) {
        this(after, actor, cause, superseded, null);
    }

    /** Its entry in the transfer's history. */
    public TransferEvent toEvent() {
        return new TransferEvent(
                after.id(), after.version(), after.status().updatedAtMillis(), after.state(), actor, cause);
    }
}
