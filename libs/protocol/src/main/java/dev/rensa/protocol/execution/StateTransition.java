package dev.rensa.protocol.execution;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.HoldKey;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies transactions and blocks to a state (docs/internals/protocol.md §4 and §5). The result depends on the
 * arguments alone, and a rejection leaves the state unchanged.
 */
public final class StateTransition {

    private StateTransition() {}

    /** Applies a transaction completely or not at all. */
    public static ExecutionResult apply(Transaction transaction, BlockContext context, StateOverlay state) {
        List<Effect> effects = Effect.of(transaction);
        Optional<Rejection> rejection = context.checkJoint(transaction)
                .or(() -> PolicyRules.check(transaction, state))
                .or(() -> state.atomically(() -> switch (transaction) {
                    case CoinTransaction _ -> pay(transaction, effects, state);
                    case AssetTransaction it ->
                        checkSender(it, context, state)
                                .or(() -> pay(it, effects.subList(0, 1), state))
                                .or(() -> operate(it, context, state))
                                // R-O3: the credits of holds count only after the operations have shown that these
                                // holds exist.
                                .or(() -> applyEffects(effects.subList(1, effects.size()), state));
                }));
        if (rejection.isPresent()) {
            return new ExecutionResult.Rejected(rejection.get());
        }
        PolicyRules.change(transaction, state);
        return new ExecutionResult.Applied(effects);
    }

    /** Applies a block completely or not at all, and says which rule its first wrong transaction breaks. */
    public static Optional<Rejection> apply(Block block, Genesis genesis, StateOverlay state) {
        BlockContext context = BlockContext.of(block.header(), genesis);
        Optional<Rejection> overload =
                context.hasAssets() ? CalendarLoad.check(block.transactions()) : Optional.empty();
        if (overload.isPresent()) {
            return overload;
        }
        state.preload(keysOf(block));
        return state.atomically(() -> {
            // R-B4: transactions are applied in order, each on the state after the ones before it.
            List<Transaction> transactions = block.transactions();
            for (int i = 0; i < transactions.size(); i++) {
                if (apply(transactions.get(i), context, state) instanceof ExecutionResult.Rejected(Rejection why)) {
                    return Optional.of(
                            why.reason() == RejectionReason.MONEY_OVERFLOW
                                    ? why
                                    : invalidTransaction(i, transactions.get(i), why));
                }
            }
            // R-B5: the miner is paid after the last transaction, so it cannot spend the reward in the same block.
            try {
                return applyEffect(Effect.reward(block, genesis.subsidyAt(block.height())), state);
            } catch (ArithmeticException _) {
                return overflow("the reward of the block");
            }
        });
    }

    /** The keys of the accounts that a block may change, of the lots that it debits, and of its holds. Keys may repeat. */
    public static List<StateKey> keysOf(Block block) {
        List<StateKey> keys = new ArrayList<>(2 * block.transactions().size() + 1);
        for (Transaction transaction : block.transactions()) {
            for (Effect effect : Effect.of(transaction)) {
                keys.add(new AccountKey(effect.account()));
            }
            if (transaction instanceof AssetTransaction assets) {
                addLots(assets, keys);
            }
        }
        keys.add(new AccountKey(block.header().miner()));
        return keys;
    }

    private static void addLots(AssetTransaction transaction, List<StateKey> keys) {
        for (AssetOperation operation : transaction.operations()) {
            if (operation instanceof HoldOperation hold) {
                keys.add(new HoldKey(hold.terms()));
            }
            for (LotChange change : LotChange.of(operation, transaction.sender())) {
                if (change.change() < 0) {
                    keys.add(change.lot());
                }
            }
        }
    }

    /**
     * The rejection of a block for one of its transactions. It is always the miner's fault. The block's reason is
     * therefore always the same, and the message includes the transaction's reason.
     */
    public static Rejection invalidTransaction(int index, Transaction transaction, Rejection why) {
        return new Rejection(
                RejectionReason.INVALID_TRANSACTION,
                "transaction " + index + " (" + transaction.id() + ") is rejected as " + why);
    }

    private static Optional<Rejection> pay(Transaction transaction, List<Effect> effects, StateOverlay state) {
        return useNonce(transaction, state).or(() -> applyEffects(effects, state));
    }

    private static Optional<Rejection> applyEffects(List<Effect> effects, StateOverlay state) {
        Optional<Rejection> broken = Optional.empty();
        for (int i = 0; broken.isEmpty() && i < effects.size(); i++) {
            broken = applyEffect(effects.get(i), state);
        }
        return broken;
    }

    /** R-A3: version 2 needs rules 2, and a sender that the ledger knows. Free transactions of new keys would fill it. */
    private static Optional<Rejection> checkSender(
            AssetTransaction transaction, BlockContext context, StateOverlay state) {
        if (!context.hasAssets()) {
            return reject(
                    RejectionReason.UNKNOWN_VERSION, "transaction version 2 is unknown; this network uses version 1");
        }
        return state.knows(transaction.sender())
                ? Optional.empty()
                : reject(
                        RejectionReason.UNKNOWN_SENDER,
                        "the sender has never received coins or assets, so it may not send");
    }

    /** R-A4: operations are applied in order, and the fee covers all definitions. */
    private static Optional<Rejection> operate(AssetTransaction transaction, BlockContext context, StateOverlay state) {
        List<AssetOperation> operations = transaction.operations();
        long feeLeftMon = transaction.fee().mon();
        for (int i = 0; i < operations.size(); i++) {
            AssetOperation operation = operations.get(i);
            feeLeftMon -= operation instanceof AssetOperation.Define ? OperationRules.DEFINITION_FEE.mon() : 0;
            Optional<Rejection> broken = feeLeftMon < 0
                    ? reject(RejectionReason.FEE_BELOW_MINIMUM, "each definition requires a fee of one coin")
                    : OperationRules.apply(operation, transaction.sender(), context, state);
            if (broken.isPresent()) {
                return Optional.of(broken.get().inOperation(i, operation.kind().code()));
            }
        }
        return Optional.empty();
    }

    /** R-T3: a sender's transactions follow one another without gap or repetition. */
    private static Optional<Rejection> useNonce(Transaction transaction, StateOverlay state) {
        AccountState sender = state.account(transaction.sender());
        if (transaction.nonce() != sender.nextNonce()) {
            return reject(
                    transaction.nonce() < sender.nextNonce()
                            ? RejectionReason.NONCE_TOO_LOW
                            : RejectionReason.NONCE_GAP,
                    "its nonce is " + transaction.nonce() + ", its sender's next is " + sender.nextNonce());
        }
        state.put(new AccountState(sender.key(), sender.balance(), sender.nextNonce() + 1));
        return Optional.empty();
    }

    private static Optional<Rejection> applyEffect(Effect effect, StateOverlay state) {
        AccountState account = state.account(effect.account());
        long balanceMon = account.balance().mon() + effect.changeMon();
        if (balanceMon >= 0) {
            state.put(new AccountState(account.key(), Amount.ofMon(balanceMon), account.nextNonce()));
            return Optional.empty();
        }
        return switch (effect) {
            // R-T9: the balance covers amount and fee.
            case Effect.Debit debit ->
                reject(
                        RejectionReason.INSUFFICIENT_FUNDS,
                        "amount and fee are " + debit.costMon() + " mon, its sender has " + account.balance());
            case Effect.Credit _ -> overflow("the balance of account " + account.key());
        };
    }

    /** The genesis limits the total supply, so this only protects the ledger against a bug. */
    private static Optional<Rejection> overflow(String what) {
        return reject(RejectionReason.MONEY_OVERFLOW, what + " would exceed 2^63 - 1 mon");
    }

    private static Optional<Rejection> reject(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
