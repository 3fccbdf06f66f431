package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.wallet.transfer.TransferRequest;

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
}
