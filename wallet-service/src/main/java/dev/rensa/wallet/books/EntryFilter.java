package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.key.WalletId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a list of entries shows. All conditions that are given must hold.
 *
 * @param wallets empty for all wallets
 * @param account an index in those wallets
 * @param memo the memo, or the memo that people are shown
 * @param transactions null for any transaction and for none
 */
public record EntryFilter(
        List<WalletId> wallets,
        @Nullable Integer account,
        AssetChoice assets,
        @Nullable EntryKind kind,
        @Nullable String memo,
        @Nullable PublicKey counterparty,
        @Nullable Transactions transactions,
        BookPeriod period) {

    /**
     * Some transactions.
     *
     * @param withHolds whether the other steps of their holds count too. A few unrelated ones can then be among them
     */
    public record Transactions(Set<TransactionId> ids, boolean withHolds) {
        public static Transactions only(TransactionId id) {
            return new Transactions(Set.of(id), false);
        }
    }

    EntryFilter of(Set<TransactionId> ids) {
        return new EntryFilter(
                wallets, account, assets, kind, memo, counterparty, new Transactions(ids, false), period);
    }

    boolean accepts(Entry entry) {
        Posting posting = entry.posting();
        return (wallets.isEmpty() || wallets.contains(entry.wallet()))
                && (account == null || account == entry.account())
                && accepts(posting.book().asset())
                && (kind == null || kind == posting.kind())
                && (memo == null
                        || memo.equals(posting.memo())
                        || memo.equals(posting.label().memo()))
                && (counterparty == null || counterparty.equals(posting.counterparty()))
                && (transactions == null
                        || (posting.transaction() != null && transactions.ids().contains(posting.transaction())))
                && period.contains(entry.atMillis());
    }

    boolean accepts(@Nullable AssetId asset) {
        return asset == null ? assets.withCoins() : assets.includes(asset);
    }

    /** The expiry of a lot has no memo, counterparty or transaction. */
    boolean acceptsExpiries() {
        return memo == null
                && counterparty == null
                && transactions == null
                && (kind == null || kind == EntryKind.EXPIRY);
    }
}
