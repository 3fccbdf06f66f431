package dev.rensa.wallet.asset;

import dev.rensa.protocol.money.Amount;
import org.jspecify.annotations.Nullable;

/**
 * What the writer needs to complete a request for assets. It is not stored.
 *
 * @param state what the lots are chosen from
 * @param minimumFee the network's, if the fee may fall to it when the coins do not suffice; otherwise null
 */
public record PlanningInput(PlanningState state, @Nullable Amount minimumFee, Division division) {

    public PlanningInput(PlanningState state, @Nullable Amount minimumFee) {
        this(state, minimumFee, Division.NONE);
    }

    /** Whether a request may become several transfers. Only the single redemption of a sale may. */
    public enum Division {
        NONE,
        /** Only into the parts that were paid before the database went back. */
        FOUND,
        /** Also into new parts, if its lots do not fit into one transaction. */
        ALLOWED
    }
}
