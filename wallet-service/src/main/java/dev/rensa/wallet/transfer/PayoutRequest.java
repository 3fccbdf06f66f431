package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.key.Account;
import java.util.List;

/**
 * A payout request whose lines are well-formed.
 *
 * @param orders 1 to {@link Payout#MAX_LINES}
 * @param requestHash SHA-256 of what the client sent, in hexadecimal
 * @param actor the requester, for the audit log
 */
public record PayoutRequest(
        BlockHash network, Account from, List<Order> orders, String idempotencyKey, String requestHash, String actor) {}
