package dev.rensa.wallet.asset;

import dev.rensa.protocol.money.Amount;
import org.jspecify.annotations.Nullable;

/**
 * What the writer needs to complete a request for assets. It is not stored.
 *
 * @param state what the lots are chosen from
 * @param minimumFee the network's, if the fee may fall to it when the coins do not suffice; otherwise null
 */
public record PlanningInput(PlanningState state, @Nullable Amount minimumFee) {}
