package dev.rensa.wallet.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.key.WalletId;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Adds wallet and asset to stored entries. Use it only inside the snapshot that has read them. */
final class EntryOwners {

    private record Owner(WalletId wallet, int account) {}

    private final Map<PublicKey, Owner> owners = new HashMap<>();
    private final Map<AssetId, AssetDefinition> assets = new HashMap<>();

    /** Reads what these entries need. */
    EntryOwners(Sql sql, List<StoredEntry> entries) throws SQLException {
        List<BookKey> books =
                entries.stream().map(entry -> entry.posting().book()).toList();
        for (List<String> keys : Sql.chunks(books.stream()
                .map(BookKey::account)
                .distinct()
                .map(PublicKey::toHex)
                .toList())) {
            sql.queryWithFreshPlan(
                            "SELECT public_key, wallet_id, account_index FROM account WHERE public_key IN "
                                    + Sql.placeholders(keys.size()),
                            row -> Map.entry(
                                    PublicKey.fromHex(row.getString(1)),
                                    new Owner(new WalletId(row.getString(2)), row.getInt(3))),
                            keys)
                    .forEach(owner -> owners.put(owner.getKey(), owner.getValue()));
        }
        for (AssetId id : books.stream()
                .map(BookKey::asset)
                .filter(Objects::nonNull)
                .distinct()
                .toList()) {
            sql.first(
                            "SELECT definition FROM book_asset WHERE id = ?",
                            row -> AssetDefinition.decode(row.getBytes(1)),
                            id.toBytes())
                    .ifPresent(definition -> assets.put(id, definition));
        }
    }

    /**
     * Empty if the account is in no wallet any more, or the entry changes nothing.
     *
     * @throws BooksException if the definition of its asset is not stored yet. That of an announced entry always is
     */
    Optional<Entry> of(StoredEntry stored, boolean isFinal) {
        BookKey book = stored.posting().book();
        Owner owner = owners.get(book.account());
        AssetDefinition asset = book.asset() == null ? null : assets.get(book.asset());
        if (owner == null) {
            return Optional.empty();
        }
        if (asset == null && book.asset() != null) {
            throw BooksException.behind("the wallet is still reading the definition of a new asset");
        }
        return stored.posting()
                .countedAt(stored.atMillis(), BookRows.endMillis(asset, book.lastDay()))
                .map(posting -> new Entry(
                        stored.id(), owner.wallet(), owner.account(), stored.atMillis(), asset, posting, isFinal));
    }
}
