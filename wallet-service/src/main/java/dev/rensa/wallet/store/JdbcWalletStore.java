package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.books.Announcer;
import dev.rensa.wallet.books.BookCoverage;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.AccountRows;
import dev.rensa.wallet.key.ReferenceHash;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletExistsException;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletName;
import dev.rensa.wallet.key.WalletQuery;
import dev.rensa.wallet.key.WalletStore;
import dev.rensa.wallet.store.record.NoteColumns;
import dev.rensa.wallet.store.search.NameIndex;
import dev.rensa.wallet.store.search.NameSearch;
import dev.rensa.wallet.store.search.WalletSearch;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Wallets and accounts in two tables. */
@Singleton
public final class JdbcWalletStore implements WalletStore {

    private static final String SELECT = "SELECT id, label, reference, created_at,"
            + " (SELECT 1 FROM wallet_secret WHERE wallet_id = wallet.id) AS has_secret FROM wallet";

    private static final String SAVE_KEY = Sql.insert("account_key", "public_key, sealed")
            + " ON CONFLICT (public_key) DO UPDATE SET sealed = excluded.sealed";

    private final Database database;
    private final Lookup<Wallet> byId;
    private final Lookup<Account> accountsByWallet;
    private final Lookup<Account> payingByKey;
    private final Lookup<String> keys;

    public JdbcWalletStore(Database database) {
        this.database = database;
        this.byId = new Lookup<>(database, SELECT, "id", JdbcWalletStore::read);
        this.accountsByWallet = new Lookup<>(database, AccountRows.SELECT, "wallet_id", AccountRows::read);
        this.payingByKey = new Lookup<>(
                database,
                AccountRows.SELECT + " JOIN wallet_secret USING (wallet_id)",
                "public_key",
                AccountRows::read);
        this.keys = new Lookup<>(
                database, "SELECT sealed, public_key FROM account_key", "public_key", row -> row.getString(1));
    }

    @Override
    public void add(Wallet wallet, Optional<String> sealedSecret) {
        database.write(sql -> {
            insert(sql, wallet, sealedSecret);
            for (Account account : wallet.accounts()) {
                if (sealedSecret.isPresent()) {
                    takeOver(sql, account);
                }
                insert(sql, account, null);
            }
        });
    }

    @Override
    public void addGenerated(Wallet wallet, String sealedSecret, String sealedKey) {
        Account account = wallet.accounts().getFirst();
        database.write(sql -> {
            insert(sql, wallet, Optional.of(sealedSecret));
            insert(sql, account, BookCoverage.COMPLETE);
            sql.update(SAVE_KEY, account.key().toHex(), sealedKey);
        });
    }

    @Override
    public boolean addAccount(Account account) {
        return database.writeAndGet(sql -> {
            takeOver(sql, account);
            return insert(sql, account, null) == 1;
        });
    }

    @Override
    public Optional<Wallet> find(WalletId id) {
        return byId.first(id.value()).map(wallet -> withAccounts(wallet, accountsByWallet.rows(id.value())));
    }

    @Override
    public Optional<WalletId> holderOf(PublicKey account) {
        return database.first(
                "SELECT wallet_id FROM account WHERE public_key = ?",
                row -> new WalletId(row.getString(1)),
                account.toHex());
    }

    @Override
    public Optional<WalletId> payerOf(PublicKey account) {
        return payingAccount(account).map(Account::wallet);
    }

    @Override
    public Optional<Account> payingAccount(PublicKey key) {
        return payingByKey.first(key.toHex());
    }

    @Override
    public List<Wallet> list(WalletQuery query) {
        return complete(new WalletSearch(database, query, SELECT, JdbcWalletStore::read).page());
    }

    @Override
    public List<Wallet> search(WalletQuery query) {
        return complete(new NameSearch(database, query, SELECT, JdbcWalletStore::read).page());
    }

    @Override
    public Optional<String> firstReferenceFrom(String text) {
        String reference = database.dialect().bytewise("reference");
        return database.first(
                "SELECT reference FROM wallet WHERE reference IS NOT NULL AND " + reference + " >= ? ORDER BY "
                        + reference + " LIMIT 1",
                row -> row.getString(1),
                text);
    }

    @Override
    public void indexNames() {
        NameIndex.update(database);
    }

    private List<Wallet> complete(List<Wallet> page) {
        return Sql.chunks(page).stream()
                .flatMap(chunk -> withAccounts(chunk).stream())
                .toList();
    }

    @Override
    public void forEachName(BiConsumer<WalletId, WalletName> reader) {
        database.snapshot(sql -> {
            sql.forEach(
                    "SELECT id, label, reference FROM wallet",
                    row -> reader.accept(
                            new WalletId(row.getString(1)), new WalletName(row.getString(2), row.getString(3))));
            return true;
        });
    }

    @Override
    public Optional<String> sealedSecret(WalletId id) {
        return database.first(
                "SELECT sealed FROM wallet_secret WHERE wallet_id = ?", row -> row.getString(1), id.value());
    }

    @Override
    public Optional<String> sealedKey(PublicKey account) {
        return keys.first(account.toHex());
    }

    @Override
    public void saveKey(PublicKey account, String sealed) {
        database.update(SAVE_KEY, account.toHex(), sealed);
    }

    @Override
    public void rename(WalletId id, String label) {
        database.update("UPDATE wallet SET label = ? WHERE id = ?", label, id.value());
    }

    @Override
    public void rename(WalletId id, int index, @Nullable String label) {
        database.update(
                "UPDATE account SET label = ? WHERE wallet_id = ? AND account_index = ?", label, id.value(), index);
    }

    @Override
    public void eraseName(WalletId id, String label, @Nullable ReferenceHash reference) {
        database.write(sql -> {
            sql.update(
                    "UPDATE wallet SET label = ?, reference = NULL, indexed_label = NULL WHERE id = ?",
                    label,
                    id.value());
            sql.update("INSERT INTO erased_wallet (id) VALUES (?) ON CONFLICT DO NOTHING", id.value());
            if (reference != null) {
                sql.update(
                        "UPDATE erased_wallet SET reference_hash = ?, plain_hash = ? WHERE id = ?",
                        reference.exact(),
                        reference.plain(),
                        id.value());
            }
            NameIndex.remove(sql, List.of(id.value()));
            NoteColumns.erase(sql, id);
            sql.update("UPDATE account SET label = NULL WHERE wallet_id = ?", id.value());
            sql.update(
                    "DELETE FROM contact WHERE public_key IN (SELECT public_key FROM account WHERE wallet_id = ?)",
                    id.value());
        });
    }

    @Override
    public boolean isErased(WalletId id) {
        return !database.query("SELECT id FROM erased_wallet WHERE id = ?", row -> row.getString(1), id.value())
                .isEmpty();
    }

    @Override
    public boolean hasErased() {
        return database.number("SELECT 1 FROM erased_wallet LIMIT 1") == 1;
    }

    @Override
    public List<PublicKey> erasedAccounts(ReferenceHash reference) {
        return database
                .query(
                        AccountRows.SELECT + " WHERE account_index = 0 AND wallet_id IN"
                                + " (SELECT id FROM erased_wallet WHERE reference_hash = ?) ORDER BY created_at",
                        AccountRows::read,
                        reference.exact())
                .stream()
                .map(Account::key)
                .toList();
    }

    @Override
    public boolean hasErasedAlike(ReferenceHash reference) {
        return database.number("SELECT 1 FROM erased_wallet WHERE plain_hash = ? LIMIT 1", reference.plain()) == 1;
    }

    @Override
    public boolean hasErasedWithoutHash() {
        return database.number("SELECT 1 FROM erased_wallet WHERE reference_hash IS NULL LIMIT 1") == 1;
    }

    @Override
    public boolean isErasedWithoutHash(PublicKey account) {
        return database.number(
                        "SELECT 1 FROM account JOIN erased_wallet ON erased_wallet.id = account.wallet_id"
                                + " WHERE public_key = ? AND reference_hash IS NULL",
                        account.toHex())
                == 1;
    }

    private static Wallet read(ResultSet row) throws SQLException {
        return new Wallet(
                new WalletId(row.getString("id")),
                row.getString("label"),
                row.getString("reference"),
                row.getLong("created_at"),
                row.getInt("has_secret") == 0,
                List.of());
    }

    private List<Wallet> withAccounts(List<Wallet> wallets) {
        Map<WalletId, List<Account>> accounts = database
                .query(
                        AccountRows.SELECT + " WHERE wallet_id IN " + Sql.placeholders(wallets.size()),
                        AccountRows::read,
                        wallets.stream().map(wallet -> wallet.id().value()).toList())
                .stream()
                .collect(Collectors.groupingBy(Account::wallet));
        return wallets.stream()
                .map(wallet -> withAccounts(wallet, accounts.getOrDefault(wallet.id(), List.of())))
                .toList();
    }

    private static Wallet withAccounts(Wallet wallet, List<Account> accounts) {
        return new Wallet(
                wallet.id(),
                wallet.label(),
                wallet.reference(),
                wallet.createdAtMillis(),
                wallet.watchOnly(),
                accounts.stream()
                        .sorted(Comparator.comparingInt(Account::index))
                        .toList());
    }

    /** A second request with the same reference waits here for the commit of the first, also on another replica. */
    private static void insert(Sql sql, Wallet wallet, Optional<String> sealedSecret) throws SQLException {
        String id = wallet.id().value();
        String insert = Sql.insert("wallet", "id, label, reference, created_at") + " ON CONFLICT DO NOTHING";
        if (sql.update(insert, id, wallet.label(), wallet.reference(), wallet.createdAtMillis()) == 0) {
            throw new WalletExistsException();
        }
        if (sealedSecret.isPresent()) {
            sql.update(Sql.insert("wallet_secret", "wallet_id, sealed"), id, sealedSecret.get());
        }
    }

    /** An account belongs to one wallet: to the one that can pay from it, and not to the one that watched it. */
    private static void takeOver(Sql sql, Account account) throws SQLException {
        String key = account.key().toHex();
        Optional<Account> watcher = sql.first(
                AccountRows.SELECT + " WHERE public_key = ?"
                        + " AND NOT EXISTS (SELECT 1 FROM wallet_secret WHERE wallet_id = account.wallet_id)",
                AccountRows::read,
                key);
        if (watcher.isEmpty()) {
            return;
        }
        sql.update("DELETE FROM account WHERE public_key = ?", key);
        Announcer.repeatFor(sql, account.key());
        String id = watcher.get().wallet().value();
        sql.update(
                "UPDATE received SET watcher_id = wallet_id, watcher_index = account_index, wallet_id = ?, account_index = ?"
                        + " WHERE wallet_id = ? AND account_index = ?",
                account.wallet().value(),
                account.index(),
                id,
                watcher.get().index());
        // The events so far keep naming the watcher. The rows are locked now, so no further event can come between.
        sql.update(
                "UPDATE received SET watched_until = (SELECT last FROM event_counter) WHERE wallet_id = ? AND account_index = ? AND watcher_id IS NOT NULL",
                account.wallet().value(),
                account.index());
        String unlessItWatchesMore = " AND NOT EXISTS (SELECT 1 FROM account WHERE account.wallet_id = ?)";
        for (String table : List.of("policy_recipient", "policy_spend", "policy")) {
            sql.update("DELETE FROM " + table + " WHERE wallet_id = ?" + unlessItWatchesMore, id, id);
        }
        if (sql.update("DELETE FROM wallet WHERE id = ?" + unlessItWatchesMore, id, id) == 1) {
            NameIndex.remove(sql, List.of(id));
        }
    }

    private static int insert(Sql sql, Account account, @Nullable Integer coverage) throws SQLException {
        return sql.update(
                Sql.insert("account", "wallet_id, account_index, public_key, created_at, label, coverage")
                        + " ON CONFLICT (wallet_id, account_index) DO NOTHING",
                account.wallet().value(),
                account.index(),
                account.key().toHex(),
                account.createdAtMillis(),
                account.label(),
                coverage);
    }
}
