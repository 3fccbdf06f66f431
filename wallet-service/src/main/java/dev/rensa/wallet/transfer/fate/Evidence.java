package dev.rensa.wallet.transfer.fate;

import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.step.StepKind;
import java.util.List;
import java.util.Optional;

/**
 * All that {@link Fate} needs to know about a transfer.
 *
 * @param hasCompleteHistory whether the wallet has stored every transaction of the account
 * @param wasFinal whether a client may have been told that it is paid
 * @param steps its audit log; needed only if it was final or is being cancelled
 */
public record Evidence(
        Transfer transfer,
        Finding finding,
        ForgottenMatch forgotten,
        boolean hasCompleteHistory,
        boolean wasFinal,
        List<TransferEvent> steps,
        long nowMillis) {

    /** The detail of its last step of a kind. */
    Optional<String> last(StepKind kind) {
        return steps.reversed().stream()
                .map(TransferEvent::cause)
                .filter(kind::matches)
                .findFirst()
                .map(kind::detailOf);
    }
}
