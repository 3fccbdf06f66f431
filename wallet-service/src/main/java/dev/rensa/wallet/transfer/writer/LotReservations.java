package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OpenOperations;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.util.HashMap;
import java.util.Map;

/** What the open asset transfers of one account reserve. It is kept because every request asks for it. Owned by the writer thread. */
final class LotReservations {

    private final Map<TransferId, Transfer> transfers = new HashMap<>();

    /** Transfers with lower nonces are mined, and reserve nothing. */
    private long summedFrom;

    private OpenOperations sum = new OpenOperations();

    void add(Transfer transfer) {
        if (transfer.order() instanceof Order.Assets
                && transfers.put(transfer.id(), transfer) == null
                && counts(transfer)) {
            sum.add(transfer.sender(), transfer.paidOperations());
        }
    }

    void remove(Transfer transfer) {
        Transfer added = transfers.remove(transfer.id());
        if (added != null && counts(added)) {
            sum.remove(added.sender(), added.paidOperations());
        }
    }

    /** The sum of those that an account with this next nonce has not paid. The caller must not change it. */
    OpenOperations from(long chainNextNonce) {
        if (summedFrom != chainNextNonce) {
            summedFrom = chainNextNonce;
            sum = new OpenOperations();
            transfers.values().stream()
                    .filter(this::counts)
                    .forEach(each -> sum.add(each.sender(), each.paidOperations()));
        }
        return sum;
    }

    /** Whether a signed one was refused by a rule of the ledger, or is a replacement that nodes accept. */
    boolean needsAttention() {
        return transfers.values().stream()
                .anyMatch(each -> each.state().isUnderWay()
                        && (each.reasonCode() == null
                                ? !each.signing().former().isEmpty()
                                : Obstacle.isRuleCode(each.reasonCode())));
    }

    private boolean counts(Transfer transfer) {
        Long nonce = transfer.nonce();
        return nonce == null || nonce >= summedFrom;
    }
}
