package dev.rensa.protocol.execution;

import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.transaction.Transaction;

/**
 * The debits of one sender's transactions that are not in a block yet. Their credits do not count, so any of these
 * transactions can leave without uncovering another one. The sum must stay below 2⁶³ mon, which a balance that covers
 * it ensures.
 */
public record Reservation(Amount debits) {

    public static final Reservation NONE = new Reservation(Amount.ZERO);

    public Reservation with(Transaction transaction) {
        return new Reservation(debits.plus(debitsOf(transaction)));
    }

    /** Releases a transaction that was reserved. */
    public Reservation without(Transaction transaction) {
        return new Reservation(debits.minus(debitsOf(transaction)));
    }

    public boolean isCoveredBy(AccountState sender) {
        return !sender.balance().isLessThan(debits);
    }

    /** Whether the balance that is not reserved covers one more transaction. */
    public boolean hasRoomFor(Transaction transaction, AccountState sender) {
        return !available(sender).isLessThan(debitsOf(transaction));
    }

    /** The balance that is not reserved. The sender must cover the reservation. */
    public Amount available(AccountState sender) {
        return sender.balance().minus(debits);
    }

    private static Amount debitsOf(Transaction transaction) {
        long mon = 0;
        for (Effect effect : Effect.of(transaction)) {
            if (effect instanceof Effect.Debit debit) {
                mon = Math.addExact(mon, debit.costMon());
            }
        }
        return Amount.ofMon(mon);
    }
}
