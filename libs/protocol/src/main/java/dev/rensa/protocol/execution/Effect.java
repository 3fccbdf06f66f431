package dev.rensa.protocol.execution;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;

/** One change of one account's coins. Effects follow from a transaction or a block alone, without a state. */
public sealed interface Effect {

    /** The effects of a transaction, in the order in which they are applied. */
    static List<Effect> of(Transaction transaction) {
        return switch (transaction) {
            case CoinTransaction coin ->
                List.of(
                        new Debit(coin.sender(), coin.amount(), coin.fee()),
                        new Credit(coin.recipient(), coin.amount()));
            case AssetTransaction assets -> ofOperations(assets);
        };
    }

    /** One debit for the fee and for all coins that are held or paid as prices, then the credits of holds that end. */
    private static List<Effect> ofOperations(AssetTransaction transaction) {
        List<Effect> effects = new ArrayList<>(1);
        Amount spent = Amount.ofMon(AssetBody.coinsSpentBy(transaction.operations()));
        effects.add(new Debit(transaction.sender(), spent, transaction.fee()));
        for (AssetOperation operation : transaction.operations()) {
            if (operation instanceof HoldOperation hold) {
                hold.changes().stream()
                        .filter(it -> it.leg().isCoins() && it.amount() > 0)
                        .forEach(it -> effects.add(new Credit(it.account(), Amount.ofMon(it.amount()))));
            }
        }
        return effects;
    }

    /**
     * The effect that follows a block's transactions: its miner receives the subsidy and all fees.
     *
     * @throws ArithmeticException if they exceed 2⁶³ − 1 mon, which they do in no valid block
     */
    static Credit reward(Block block, Amount subsidy) {
        return new Credit(block.header().miner(), subsidy.plus(block.fees()));
    }

    /** The signed change that a transaction makes to the balance of an account, in mon. */
    static long changeMon(Transaction transaction, PublicKey account) {
        return of(transaction).stream()
                .filter(effect -> effect.account().equals(account))
                .mapToLong(Effect::changeMon)
                .sum();
    }

    PublicKey account();

    /** The signed change of the account's balance, in mon. */
    long changeMon();

    /** An account pays an amount and a fee. */
    record Debit(PublicKey account, Amount amount, Amount fee) implements Effect {

        /** Amount plus fee. */
        public long costMon() {
            return Math.addExact(amount.mon(), fee.mon());
        }

        @Override
        public long changeMon() {
            return -costMon();
        }
    }

    /** An account receives an amount. */
    record Credit(PublicKey account, Amount amount) implements Effect {

        @Override
        public long changeMon() {
            return amount.mon();
        }
    }
}
