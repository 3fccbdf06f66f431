package dev.rensa.wallet.store.record;

import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps that one commit adds to a transfer.
 *
 * @param after the transfer after the last step
 * @param keepsTransaction whether no step has changed the nonce or the transaction
 */
public record TransferChange(Transfer after, List<TransferEvent> steps, boolean keepsTransaction) {

    /** Returns one change per transfer, ordered by last step, so that a nonce is released before it is reused. */
    public static List<TransferChange> of(List<Transition> transitions) {
        Map<TransferId, TransferChange> changes = new LinkedHashMap<>();
        for (Transition transition : transitions) {
            Transfer after = transition.after();
            TransferChange earlier = changes.remove(after.id());
            List<TransferEvent> steps = earlier == null ? new ArrayList<>() : earlier.steps();
            steps.add(transition.toEvent());
            // Signing the same bytes again can still change the obstacles.
            boolean keeps = transition.keepsTransaction() && after.state() != TransferState.SIGNED;
            changes.put(
                    after.id(),
                    new TransferChange(after, steps, keeps && (earlier == null || earlier.keepsTransaction())));
        }
        return List.copyOf(changes.values());
    }

    /** Whether the transfer has no row yet. */
    public boolean isNew() {
        return storedVersion() < 0;
    }

    int storedVersion() {
        return steps.getFirst().version() - 1;
    }
}
