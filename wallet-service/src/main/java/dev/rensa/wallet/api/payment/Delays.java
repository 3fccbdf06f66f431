package dev.rensa.wallet.api.payment;

import dev.rensa.wallet.transfer.Transfer;
import java.util.Optional;

/** Tells why an open transfer waits that has no reason of its own. Such a reason is no step, so it has no event. */
public interface Delays {
    Optional<Transfer.Reason> of(Transfer transfer);
}
