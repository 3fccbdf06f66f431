package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.wallet.transfer.TransferRequest;

/**
 * A transfer request whose defaults are resolved.
 *
 * @param sender the sending account as a node sees it
 */
public record PreparedTransfer(TransferRequest request, AccountView sender) {}
