package dev.rensa.wallet.transfer;

import java.util.Collection;
import java.util.Set;

/** Tells which transfers and payouts need no more steps. Thread-safe. */
public interface TransferEnds {

    /** Those of the transfers that are final or have ended unpaid. */
    Set<TransferId> endedAmong(Collection<TransferId> transfers);

    /** Whether that holds for all lines of a payout. */
    boolean hasEnded(TransferId payout);

    /** A number that changes with every step of any transfer. */
    long version();
}
