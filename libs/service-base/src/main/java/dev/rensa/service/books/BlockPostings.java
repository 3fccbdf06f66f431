package dev.rensa.service.books;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists what a block does to the balances of all accounts. For example, a guest holds 3 coins, and a hotel takes 2.4:
 *
 * <pre>
 * block  account  kind     amount  held
 *   7    guest    hold       -3     +3
 *   9    hotel    take       +2.4
 *   9    guest    release    +0.6   -0.6
 *   9    guest    take              -2.4
 * </pre>
 *
 * Postings have the order of the state transition. Those without an amount follow the block's reward, because stored
 * books number the others without them.
 */
public final class BlockPostings {
    private final List<Posting> withAmount = new ArrayList<>();
    private final List<Posting> withoutAmount = new ArrayList<>();
    private final long firstPlace;

    private BlockPostings(long height) {
        this.firstPlace = Posting.firstPlace(height);
    }

    public static List<Posting> of(Block block, Amount subsidy) {
        BlockPostings all = new BlockPostings(block.height());
        block.transactions().forEach(all::add);
        Effect.Credit reward = Effect.reward(block, subsidy);
        all.add(BookKey.ofCoins(reward.account()), EntryKind.REWARD, reward.changeMon(), null, null, "");
        return all.toList();
    }

    /** Those of one transaction. Their places have its height, and count from this transaction on. */
    public static List<Posting> of(Transaction transaction, long height) {
        BlockPostings all = new BlockPostings(height);
        all.add(transaction);
        return all.toList();
    }

    /** Those of block 0. They are made on demand, because a genesis can have millions. */
    public static Stream<Posting> of(Genesis genesis) {
        List<StateEntry> entries = genesis.entries();
        return IntStream.range(0, entries.size())
                .boxed()
                .flatMap(place -> allocation(place, entries.get(place)).stream());
    }

    /** What an entry of a state gives to a book. */
    public static Optional<Posting> allocation(long place, StateEntry entry) {
        return Optional.ofNullable(
                switch (entry) {
                    case AccountState it ->
                        Posting.of(
                                place,
                                BookKey.ofCoins(it.key()),
                                EntryKind.ALLOCATION,
                                it.balance().mon(),
                                0);
                    case Lot it -> Posting.of(place, BookKey.of(it.stateKey()), EntryKind.ALLOCATION, it.amount(), 0);
                    case OpenHold it -> allocation(place, it.terms());
                    default -> null;
                });
    }

    private static Posting allocation(long place, HoldTerms terms) {
        BookKey book = BookKey.of(terms.payer(), terms.held());
        return new Posting(
                place,
                book,
                EntryKind.ALLOCATION,
                0,
                terms.held().amount(),
                terms.payee(),
                null,
                storable(terms.memo()),
                terms.id(),
                false);
    }

    private List<Posting> toList() {
        withoutAmount.forEach(posting -> withAmount.add(posting.at(nextPlace())));
        return withAmount;
    }

    private long nextPlace() {
        return firstPlace + withAmount.size();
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
                    add(assets.id(), hold);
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
        String memo = storable(ShopMark.plainMemo(movement));
        boolean isEarning =
                parties.kind() == EntryKind.ISSUE && ShopMark.in(movement).isPresent();
        add(new Posting(
                nextPlace(),
                BookKey.of(change.lot()),
                parties.kind(),
                change.change(),
                0,
                other,
                transaction.id(),
                memo,
                null,
                isEarning));
    }

    private void add(TransactionId transaction, HoldOperation operation) {
        HoldTerms terms = operation.terms();
        Hash hold = terms.id();
        String memo = storable(terms.memo());
        for (HoldOperation.Change change : operation.changes()) {
            EntryKind kind = switch (change.cause()) {
                case HELD -> EntryKind.HOLD;
                case TAKEN -> EntryKind.TAKE;
                case RETURNED -> EntryKind.RELEASE;
                case PRICE -> EntryKind.PRICE;
            };
            BookKey book = BookKey.of(change.account(), change.leg());
            long held = kind.staysWithOwner() ? -change.amount() : 0;
            PublicKey other = change.account().equals(terms.payer()) ? terms.payee() : terms.payer();
            add(new Posting(nextPlace(), book, kind, change.amount(), held, other, transaction, memo, hold, false));
        }
        if (operation instanceof HoldOperation.Take take) {
            BookKey book = BookKey.of(terms.payer(), terms.held());
            withoutAmount.add(new Posting(
                    0, book, EntryKind.TAKE, 0, -take.amount(), terms.payee(), transaction, memo, hold, false));
        }
    }

    private void add(
            BookKey book,
            EntryKind kind,
            long amount,
            @Nullable PublicKey other,
            @Nullable TransactionId id,
            String memo) {
        add(new Posting(nextPlace(), book, kind, amount, 0, other, id, storable(memo), null, false));
    }

    private void add(Posting posting) {
        if (posting.amount() != 0) {
            withAmount.add(posting);
        }
    }

    private static String storable(String memo) {
        return memo.replace('\u0000', '\uFFFD');
    }
}
