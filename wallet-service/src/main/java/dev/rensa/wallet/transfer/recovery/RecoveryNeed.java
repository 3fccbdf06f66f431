package dev.rensa.wallet.transfer.recovery;

import static dev.rensa.wallet.transfer.recovery.RecoveryWait.BLOCKS;
import static dev.rensa.wallet.transfer.recovery.RecoveryWait.NEW_BLOCK;
import static dev.rensa.wallet.transfer.recovery.RecoveryWait.NODE;
import static dev.rensa.wallet.transfer.recovery.RecoveryWait.OLD_BLOCKS;
import static dev.rensa.wallet.transfer.recovery.RecoveryWait.OWN_NODES;
import static dev.rensa.wallet.transfer.recovery.RecoveryWait.REPAYMENTS;
import static dev.rensa.wallet.transfer.recovery.RecoveryWait.SALES;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Says for each kind of work which parts of the {@link RecoveryPhase} must be over. */
public enum RecoveryNeed {
    /** Relying on the stored transactions: for a further nonce, or to end a transfer unpaid. */
    COMPLETE_HISTORY,
    /** Submitting signed transfers, except those that the ledger has lost. */
    SUBMISSION,
    /**
     * Signing an account's next nonce. If an unread transaction has that nonce, the ledger refuses the new transaction.
     */
    NEXT_NONCE,
    /** Refusing a request because of the state of its account, for example for a lack of funds. */
    REFUSAL,
    /** Saying that a sale, a refund or a payment does not exist, and answering a request for a sale. */
    NOT_FOUND,

    /** Planning refunds, debts and promised points. */
    EVERYTHING;

    boolean isMetDespite(Set<RecoveryWait> waits) {
        return waits.isEmpty() || Collections.disjoint(waits, obstacles());
    }

    private Set<RecoveryWait> obstacles() {
        return switch (this) {
            case COMPLETE_HISTORY -> EnumSet.of(BLOCKS, OLD_BLOCKS, NEW_BLOCK, OWN_NODES);
            case SUBMISSION -> EnumSet.of(NODE, REPAYMENTS);
            case NEXT_NONCE -> EnumSet.of(BLOCKS, OLD_BLOCKS, NODE, REPAYMENTS, OWN_NODES);
            case REFUSAL -> EnumSet.of(BLOCKS, OLD_BLOCKS, NEW_BLOCK, NODE, REPAYMENTS, OWN_NODES);
            case NOT_FOUND -> EnumSet.of(BLOCKS, OLD_BLOCKS, NEW_BLOCK, SALES, OWN_NODES);

            case EVERYTHING -> EnumSet.allOf(RecoveryWait.class);
        };
    }
}
