package dev.rensa.wallet.books;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what a block does to the balances of all accounts, in the order of the state transition. */
final class BlockPostings {

    private final List<Posting> postings = new ArrayList<>();
    private final long firstPlace;

    private BlockPostings(long height) {
        this.firstPlace = Posting.firstPlace(height);
    }

    static List<Posting> of(Block block, Amount subsidy) {
        BlockPostings all = new BlockPostings(block.height());
        block.transactions().forEach(all::add);
        Effect.Credit reward = Effect.reward(block, subsidy);
        all.add(BookKey.ofCoins(reward.account()), EntryKind.REWARD, reward.changeMon(), null, null, "");
        return all.postings;
    }

    /** Those of block 0. They are made on demand, because a genesis can have millions. */
    static Stream<Posting> of(Genesis genesis) {
        List<StateEntry> entries = genesis.entries();
        return IntStream.range(0, entries.size()).boxed().flatMap(place -> switch (entries.get(place)) {
            case AccountState account ->
                allocation(
                        place, BookKey.ofCoins(account.key()), account.balance().mon());
            case Lot lot -> allocation(place, BookKey.of(lot.stateKey()), lot.amount());
            default -> Stream.empty();
        });
    }

    private static Stream<Posting> allocation(int place, BookKey book, long amount) {
        return Stream.of(new Posting(place, book, EntryKind.ALLOCATION, amount, null, null, ""));
    }

    private void add(Transaction transaction) {
        for (Effect effect : Effect.of(transaction)) {
            add(transaction, effect);
        }
        if (transaction instanceof AssetTransaction assets) {
            for (AssetOperation operation : assets.operations()) {
                if (operation instanceof AssetOperation.Movement movement) {
                    LotChange.of(movement, assets.sender()).forEach(change -> add(assets, movement, change));
                } else if (operation instanceof HoldOperation hold) {
                    hold.changes().forEach(change -> add(assets, hold.terms(), change));
                }
            }
        }
    }

    private void add(Transaction transaction, Effect effect) {
        BookKey book = BookKey.ofCoins(effect.account());
        TransactionId id = transaction.id();
        String memo = transaction instanceof CoinTransaction coin ? coin.memo() : "";
        switch (effect) {
            case Effect.Credit credit -> {
                // The coins of holds are posted with their operations.
                if (transaction instanceof CoinTransaction) {
                    add(book, EntryKind.PAYMENT, credit.changeMon(), transaction.sender(), id, memo);
                }
            }
            case Effect.Debit debit -> {
                if (transaction instanceof CoinTransaction coin) {
                    add(book, EntryKind.PAYMENT, -debit.amount().mon(), coin.recipient(), id, memo);
                }
                add(book, EntryKind.FEE, -debit.fee().mon(), null, id, "");
            }
        }
    }

    private void add(Transaction transaction, AssetOperation.Movement movement, LotChange change) {
        record Parties(EntryKind kind, PublicKey from, PublicKey to) {}
        PublicKey sender = transaction.sender();
        Parties parties = switch (movement) {
            case AssetOperation.Issue it -> new Parties(EntryKind.ISSUE, sender, it.recipient());
            case AssetOperation.Send it -> new Parties(EntryKind.TRANSFER, sender, it.recipient());
            case AssetOperation.Redeem it -> new Parties(EntryKind.REDEEM, sender, it.shop());
            case AssetOperation.Reclaim it -> new Parties(EntryKind.RECLAIM, it.holder(), it.recipient());
            case AssetOperation.Refund it -> new Parties(EntryKind.REFUND, it.shop(), it.recipient());
            case AssetOperation.Revoke it -> new Parties(EntryKind.REVOKE, it.holder(), sender);
        };
        PublicKey other = change.change() < 0 ? parties.to() : parties.from();
        String memo = ShopMark.plainMemo(movement);
        add(BookKey.of(change.lot()), parties.kind(), change.change(), other, transaction.id(), memo);
    }

    private void add(Transaction transaction, HoldTerms terms, HoldOperation.Change change) {
        Leg leg = change.leg();
        BookKey book = new BookKey(change.account(), leg.isCoins() ? null : leg.asset(), leg.lastDay());
        EntryKind kind = switch (change.cause()) {
            case HELD -> EntryKind.HOLD;
            case TAKEN -> EntryKind.TAKE;
            case RETURNED -> EntryKind.RELEASE;
            case PRICE -> EntryKind.PRICE;
        };
        PublicKey other = change.account().equals(terms.payer()) ? terms.payee() : terms.payer();
        add(book, kind, change.amount(), other, transaction.id(), terms.memo());
    }

    private void add(
            BookKey book,
            EntryKind kind,
            long amount,
            @Nullable PublicKey other,
            @Nullable TransactionId id,
            String memo) {
        if (amount != 0) {
            postings.add(new Posting(
                    firstPlace + postings.size(), book, kind, amount, other, id, memo.replace('\u0000', '\uFFFD')));
        }
    }
}
