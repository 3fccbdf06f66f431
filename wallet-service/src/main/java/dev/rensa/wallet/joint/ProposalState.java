package dev.rensa.wallet.joint;

import java.util.Locale;

/** What has become of a proposal. */
public enum ProposalState {
    /** It can still be carried out, as far as the wallet has read the ledger. */
    OPEN,
    /** A final block has its transaction. */
    CARRIED_OUT,
    /** A cancellation has used its nonce. */
    CANCELLED,
    /** Another transaction has used its nonce. */
    LOST,
    /** The signers changed before its nonce had its turn. */
    SIGNERS_CHANGED,
    /** It has ended in a block that no node has. It may have been paid. */
    UNKNOWN,
    /** The member has dropped it before it left this service. */
    DISCARDED;

    /** The name in API and database. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static ProposalState ofCode(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
