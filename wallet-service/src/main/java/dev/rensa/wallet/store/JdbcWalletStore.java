package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.WalletStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Wallets and accounts in two tables. */
public final class JdbcWalletStore implements WalletStore {

    private static final String SELECT = "SELECT id, label, created_at, wallet_secret.wallet_id FROM wallet"
            + " LEFT JOIN wallet_secret ON wallet_secret.wallet_id = wallet.id";

    static final String SELECT_ACCOUNT = "SELECT wallet_id, account_index, public_key, created_at, label FROM account";

    private final Database database;

    public JdbcWalletStore(Database database) {
        this.database = database;
    }

    @Override
    public void add(Wallet wallet, Optional<String> sealedSecret) {
        database.change("wallet " + wallet.id(), sql -> {
            sql.createUpdate("INSERT INTO wallet (id, label, created_at) VALUES (:id, :label, :createdAtMillis)")
                    .bind("id", wallet.id().value())
                    .bind("label", wallet.label())
                    .bind("createdAtMillis", wallet.createdAtMillis())
                    .execute();
            if (sealedSecret.isPresent()) {
                sql.createUpdate("INSERT INTO wallet_secret (wallet_id, sealed) VALUES (:id, :sealed)")
                        .bind("id", wallet.id().value())
                        .bind("sealed", sealedSecret.get())
                        .execute();
            }
            for (Account account : wallet.accounts()) {
                if (sealedSecret.isPresent()) {
                    takeOver(sql, account);
                }
                insert(sql, account);
            }
            return true;
        });
    }

    @Override
    public boolean addAccount(Account account) {
        return database.change("account " + account.index(), sql -> {
            takeOver(sql, account);
            return insert(sql, account) == 1;
        });
    }

    @Override
    public Optional<Wallet> find(WalletId id) {
        return database.queryOne(
                        SELECT + " WHERE id = ?",
                        statement -> statement.setString(1, id.value()),
                        JdbcWalletStore::read)
                .map(this::withAccounts);
    }

    @Override
    public Optional<WalletId> holderOf(PublicKey account) {
        return database.queryOne(
                "SELECT wallet_id FROM account WHERE public_key = ?",
                statement -> statement.setString(1, account.toHex()),
                row -> new WalletId(row.getString(1)));
    }

    @Override
    public Optional<WalletId> payerOf(PublicKey account) {
        return database.queryOne(
                "SELECT account.wallet_id FROM account JOIN wallet_secret"
                        + " ON wallet_secret.wallet_id = account.wallet_id WHERE public_key = ?",
                statement -> statement.setString(1, account.toHex()),
                row -> new WalletId(row.getString(1)));
    }

    @Override
    public List<Wallet> list(int offset, int limit) {
        List<Wallet> page =
                database.read(sql -> sql.createQuery(SELECT + " ORDER BY created_at, id LIMIT :limit OFFSET :offset")
                        .bind("limit", limit)
                        .bind("offset", offset)
                        .map((row, _) -> read(row))
                        .list());
        return page.stream().map(this::withAccounts).toList();
    }

    @Override
    public Optional<String> sealedSecret(WalletId id) {
        return database.queryOne(
                "SELECT sealed FROM wallet_secret WHERE wallet_id = ?",
                statement -> statement.setString(1, id.value()),
                row -> row.getString(1));
    }

    @Override
    public void rename(WalletId id, String label) {
        database.change(
                "wallet " + id,
                sql -> sql.createUpdate("UPDATE wallet SET label = :label WHERE id = :id")
                        .bind("label", label)
                        .bind("id", id.value())
                        .execute());
    }

    @Override
    public void rename(WalletId id, int index, @Nullable String label) {
        database.change(
                "account " + index,
                sql -> sql.createUpdate(
                                "UPDATE account SET label = :label WHERE wallet_id = :id AND account_index = :index")
                        .bind("label", label)
                        .bind("id", id.value())
                        .bind("index", index)
                        .execute());
    }

    private static Wallet read(ResultSet row) throws SQLException {
        return new Wallet(
                new WalletId(row.getString("id")),
                row.getString("label"),
                row.getLong("created_at"),
                row.getString("wallet_id") == null,
                List.of());
    }

    static Account readAccount(ResultSet row) throws SQLException {
        return new Account(
                new WalletId(row.getString("wallet_id")),
                row.getInt("account_index"),
                PublicKey.fromHex(row.getString("public_key")),
                row.getLong("created_at"),
                row.getString("label"));
    }

    private Wallet withAccounts(Wallet wallet) {
        List<Account> accounts = database.query(
                SELECT_ACCOUNT + " WHERE wallet_id = ? ORDER BY account_index",
                statement -> statement.setString(1, wallet.id().value()),
                JdbcWalletStore::readAccount);
        return new Wallet(wallet.id(), wallet.label(), wallet.createdAtMillis(), wallet.watchOnly(), accounts);
    }

    /** An account belongs to one wallet: to the one that can pay from it, and not to the one that watched it. */
    private static void takeOver(Handle sql, Account account) {
        String key = account.key().toHex();
        Optional<String> watcher = sql.createQuery(
                        "SELECT wallet_id FROM account WHERE public_key = :key AND wallet_id NOT IN (SELECT"
                                + " wallet_id FROM wallet_secret)")
                .bind("key", key)
                .mapTo(String.class)
                .findFirst();
        if (watcher.isEmpty()) {
            return;
        }
        sql.execute("DELETE FROM account WHERE public_key = ?", key);
        sql.createUpdate("UPDATE received_payment SET wallet_id = :wallet, account_index = :index WHERE"
                        + " recipient = :key")
                .bind("wallet", account.wallet().value())
                .bind("index", account.index())
                .bind("key", key)
                .execute();
        String unlessItWatchesMore = " AND NOT EXISTS (SELECT 1 FROM account WHERE account.wallet_id = :id)";
        for (String table : List.of("policy_recipient", "policy_spend", "policy")) {
            sql.createUpdate("DELETE FROM " + table + " WHERE wallet_id = :id" + unlessItWatchesMore)
                    .bind("id", watcher.get())
                    .execute();
        }
        sql.createUpdate("DELETE FROM wallet WHERE id = :id" + unlessItWatchesMore)
                .bind("id", watcher.get())
                .execute();
    }

    private static int insert(Handle sql, Account account) {
        return sql.createUpdate("INSERT INTO account (wallet_id, account_index, public_key, created_at, label) VALUES"
                        + " (:wallet, :index, :key, :createdAtMillis, :label) ON CONFLICT (wallet_id,"
                        + " account_index) DO NOTHING")
                .bind("wallet", account.wallet().value())
                .bind("index", account.index())
                .bind("key", account.key().toHex())
                .bind("createdAtMillis", account.createdAtMillis())
                .bind("label", account.label())
                .execute();
    }
}
