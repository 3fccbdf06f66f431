package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.transfer.TransferRequest;
import java.util.Objects;
import java.util.Optional;

/**
 * A transfer request whose defaults are resolved.
 *
 * @param sender the sending account as a node sees it
 * @param namesDeadline whether the requester gave the deadline of its operations
 */
public record PreparedTransfer(TransferRequest request, AccountView sender, boolean namesDeadline) {

    /** A transfer that is not stored with a deadline of assets. */
    public PreparedTransfer(TransferRequest request, AccountView sender) {
        this(request, sender, false);
    }

    /** The day of an asset when the lots were read. Empty if the ledger lacks the asset. */
    public Optional<Day> dayOf(AssetId asset) {
        PlanningState state = Objects.requireNonNull(request.planning()).state();
        return Optional.ofNullable(state.assets().get(asset))
                .map(found -> found.definition().dayAt(state.timeMillis()));
    }
}
