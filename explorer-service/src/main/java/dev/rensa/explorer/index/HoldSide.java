package dev.rensa.explorer.index;

import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.transaction.HoldTerms;

/** The part that an account has in a hold. */
public enum HoldSide {
    PAYER,
    PAYEE;

    /** The bytes that order the list of this side, as {@link HoldQuery} defines them. */
    public byte[] position(HoldTerms terms) {
        HoldQuery list =
                this == PAYER ? new HoldQuery(terms.payer(), null, null) : new HoldQuery(null, terms.payee(), null);
        return list.position(terms);
    }
}
