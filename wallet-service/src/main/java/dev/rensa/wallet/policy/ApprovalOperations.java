package dev.rensa.wallet.policy;

import dev.rensa.wallet.asset.OperationList;

/**
 * The operations that wait for approval, with their assets, amounts and last days fixed.
 *
 * @param namesDeadline whether the requester gave their deadline. Otherwise it starts at the approval
 */
public record ApprovalOperations(OperationList list, boolean namesDeadline) {}
