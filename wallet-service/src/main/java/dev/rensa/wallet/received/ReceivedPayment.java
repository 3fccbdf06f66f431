package dev.rensa.wallet.received;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A payment or mining reward to an account.
 *
 * @param id the transaction's id; for a reward, the block hash; for taken coins, {@link HoldIncome#idOfTake}
 * @param wallet who has the account
 * @param recipient the account that was paid
 * @param sender null for a reward
 * @param memo what the sender wrote, NUL replaced by U+FFFD because PostgreSQL keeps none
 * @param position of the transaction in its block; {@link #REWARD_POSITION} for a reward
 * @param blockAtMillis the block's own time, milliseconds since 1970-01-01 UTC
 * @param version steps so far; 1 for one that was seen mined and no more
 * @param chain 0 for the current chain of the network; -1 for the one that it had before it was reset, and so on
 * @param assets null for coins. Otherwise the amount is 0, and the id is {@link ReceivedAssets#idOf}
 * @param requestId names the request and the recipient, if this service knew the request when it first saw the payment
 * @param fromHold null unless a take has paid coins. A price is stored with its operations: see {@link #asCoins}
 */
public record ReceivedPayment(
        BlockHash network,
        Hash id,
        Kind kind,
        WalletId wallet,
        int account,
        PublicKey recipient,
        @Nullable PublicKey sender,
        Amount amount,
        String memo,
        long height,
        int position,
        BlockHash block,
        long blockAtMillis,
        ReceivedState state,
        int version,
        int chain,
        @Nullable ReceivedAssets assets,
        @Nullable String requestId,
        @Nullable HoldIncome fromHold) {

    /** A reward is listed below the transactions of its block. */
    public static final int REWARD_POSITION = -1;

    /** The source of a payment. */
    public enum Kind {
        /** Coins from a transaction. */
        PAYMENT,
        /** Operations on assets. */
        ASSETS,
        /** Subsidy and fees of a block that names the account as its miner. */
        REWARD;

        /** The name in API and database. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The kind of that code. */
        public static Kind ofCode(String code) {
            return valueOf(code.toUpperCase(Locale.ROOT));
        }
    }

    /** Returns a copy that is mined in a block, with the given version. */
    public ReceivedPayment minedAs(int step) {
        return with(ReceivedState.MINED, step, requestId);
    }

    /** Returns a copy in the final state. */
    public ReceivedPayment settled() {
        return with(ReceivedState.FINAL, version, requestId);
    }

    /** Returns a mined payment after the step that makes it final. */
    public ReceivedPayment confirmed() {
        return with(ReceivedState.FINAL, version + 1, requestId);
    }

    /** Returns a copy of a new payment with the name of its request. */
    public ReceivedPayment requestedAs(String request) {
        return with(state, version, request);
    }

    /** Whether it was paid on a chain that is gone, because the network was reset. */
    public boolean isOfFormerChain() {
        return chain < 0;
    }

    private ReceivedPayment with(ReceivedState other, int step, @Nullable String request) {
        return new ReceivedPayment(
                network,
                id,
                kind,
                wallet,
                account,
                recipient,
                sender,
                amount,
                memo,
                height,
                position,
                block,
                blockAtMillis,
                other,
                step,
                0,
                assets,
                request,
                fromHold);
    }

    /** Whether its operations have paid a price in coins. */
    public boolean hasPrice() {
        return assets != null && fromHold != null;
    }

    /**
     * The price among its operations as a payment of coins; without a price, this payment. The id stays, so that a
     * client that sees both forms credits one. Several prices in one transaction are therefore one payment.
     */
    public ReceivedPayment asCoins() {
        if (assets == null || fromHold == null) {
            return this;
        }
        List<HoldTerms> offers = HoldIncome.pricedInCoins(assets.operations());
        Amount price = Amount.ofMon(
                offers.stream().mapToLong(terms -> terms.price().amount()).sum());
        return new ReceivedPayment(
                network,
                id,
                Kind.PAYMENT,
                wallet,
                account,
                recipient,
                sender,
                price,
                storable(offers.getFirst().memo()),
                height,
                position,
                block,
                blockAtMillis,
                state,
                version,
                chain,
                null,
                requestId,
                fromHold);
    }

    /** The id of its transaction, if that is not its own id. */
    public @Nullable TransactionId transaction() {
        if (assets != null) {
            return assets.transaction();
        }
        return fromHold == null ? null : fromHold.transaction();
    }

    static ReceivedPayment payment(BlockHash network, Account account, CoinTransaction paid, Place place) {
        Hash id = Hash.of(paid.id().toBytes());
        return seen(network, id, Kind.PAYMENT, account, paid.sender(), paid.amount(), paid.memo(), place, null, null);
    }

    static ReceivedPayment taken(BlockHash network, Account payee, Take take, HoldIncome from, Place place) {
        HoldTerms terms = take.terms();
        Amount amount = Amount.ofMon(take.amount());
        return seen(
                network, from.idOfTake(), Kind.PAYMENT, payee, terms.payer(), amount, terms.memo(), place, null, from);
    }

    static ReceivedPayment assets(
            BlockHash network, Account account, PublicKey sender, ReceivedAssets assets, Place place) {
        Hash id = ReceivedAssets.idOf(assets.transaction(), account.key());
        HoldIncome price = HoldIncome.pricedInCoins(assets.operations()).stream()
                .findFirst()
                .map(terms -> new HoldIncome(HoldIncome.Origin.PRICE, assets.transaction(), terms.id()))
                .orElse(null);
        return seen(
                network,
                id,
                Kind.ASSETS,
                account,
                sender,
                Amount.ZERO,
                ShopMark.plainMemo(assets.operations().getFirst()),
                place,
                assets,
                price);
    }

    /** A memo as both databases can keep it. */
    public static String storable(String memo) {
        return memo.replace('\u0000', '\uFFFD');
    }

    static ReceivedPayment reward(BlockHash network, Account miner, Amount amount, Place place) {
        return seen(network, Hash.of(place.block().toBytes()), Kind.REWARD, miner, null, amount, "", place, null, null);
    }

    private static ReceivedPayment seen(
            BlockHash network,
            Hash id,
            Kind kind,
            Account account,
            @Nullable PublicKey sender,
            Amount amount,
            String memo,
            Place place,
            @Nullable ReceivedAssets assets,
            @Nullable HoldIncome fromHold) {
        return new ReceivedPayment(
                network,
                id,
                kind,
                account.wallet(),
                account.index(),
                account.key(),
                sender,
                amount,
                storable(memo),
                place.height(),
                place.position(),
                place.block(),
                place.blockAtMillis(),
                ReceivedState.MINED,
                1,
                0,
                assets,
                null,
                fromHold);
    }

    /** A position in the chain. */
    record Place(BlockHash block, long height, long blockAtMillis, int position) {}
}
