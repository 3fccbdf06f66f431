package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.asset.PlanningInput;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * A transfer request whose defaults are resolved.
 *
 * @param sender the sending account as a node sees it
 * @param namesDeadline whether the requester gave its deadline as a time
 */
public record PreparedTransfer(TransferRequest request, AccountView sender, boolean namesDeadline) {

    /** A transfer whose deadline no approval must keep. */
    public PreparedTransfer(TransferRequest request, AccountView sender) {
        this(request, sender, false);
    }

    /** The redemption of a sale, which the writer may divide. */
    public PreparedTransfer forSale(PlanningInput.Division division) {
        PlanningInput planning = Objects.requireNonNull(request.planning());
        return with(request.with(new PlanningInput(planning.state(), planning.minimumFee(), division)));
    }

    /** Shortens the default deadline of operations. The request keeps its hash, so it can be repeated later. */
    public PreparedTransfer validAtMost(Duration time) {
        long now = Objects.requireNonNull(request.planning()).state().timeMillis();
        return withDeadline(deadline -> Math.min(deadline, now + time.toMillis()));
    }

    /** Changes the deadline of operations. The request keeps its hash. */
    public PreparedTransfer withDeadline(LongUnaryOperator change) {
        Order.Assets order = (Order.Assets) request.order();
        return with(request.withOrder(
                order.withDeadline(change.applyAsLong(order.operations().validUntilMillis()))));
    }

    /** Operations that outlast any outage. */
    public PreparedTransfer withoutDeadline() {
        return withDeadline(_ -> 0);
    }

    /** Adds the client's note, which is a part of the request's hash. */
    public PreparedTransfer noted(RequestNote note) {
        return with(request.with(note, RequestHashes.noted(request.requestHash(), note)));
    }

    /** Takes the note and the hash of the approved request. An erasure may have changed the note since. */
    PreparedTransfer as(Approval approval) {
        return with(request.with(approval.note(), approval.requestHash()));
    }

    private PreparedTransfer with(TransferRequest changed) {
        return new PreparedTransfer(changed, sender, namesDeadline);
    }

    /** The day of an asset when the lots were read. Empty if the ledger lacks the asset. */
    public Optional<Day> dayOf(AssetId asset) {
        PlanningState state = Objects.requireNonNull(request.planning()).state();
        return Optional.ofNullable(state.assets().get(asset))
                .map(found -> found.definition().dayAt(state.timeMillis()));
    }
}
