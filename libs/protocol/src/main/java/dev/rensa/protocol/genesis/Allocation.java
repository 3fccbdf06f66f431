package dev.rensa.protocol.genesis;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;

/**
 * Coins that exist from the beginning.
 *
 * @param account the owner
 * @param amount more than zero
 */
public record Allocation(PublicKey account, Amount amount) {

    /** The account in the state of block 0. */
    public AccountState toState() {
        return new AccountState(account, amount, 0);
    }
}
