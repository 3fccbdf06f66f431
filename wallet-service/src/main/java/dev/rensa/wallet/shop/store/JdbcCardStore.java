package dev.rensa.wallet.shop.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.AccountRows;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.shop.card.Card;
import dev.rensa.wallet.shop.card.CardStore;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Cards in one table. */
@Singleton
public final class JdbcCardStore implements CardStore {

    private static final String SELECT = "SELECT hash, id, wallet_id, created_at, revoked_at FROM card";
    private static final String REVOKE = "UPDATE card SET revoked_at = ? WHERE wallet_id = ? AND revoked_at IS NULL";

    private static final String HOLDERS = "SELECT hash, account.wallet_id, account_index, public_key,"
            + " account.created_at, label FROM card JOIN account ON account.wallet_id = card.wallet_id"
            + " AND account_index = 0 AND revoked_at IS NULL";

    private final Database database;
    private final Lookup<Account> holders;
    private final Lookup<Card> byHash;

    public JdbcCardStore(Database database) {
        this.database = database;
        this.holders = new Lookup<>(database, HOLDERS, "hash", AccountRows::read);
        this.byHash = new Lookup<>(database, SELECT, "hash", JdbcCardStore::read);
    }

    @Override
    public void add(Card card, String hash) {
        database.update(
                Sql.insert("card", "hash, id, wallet_id, created_at"),
                hash,
                card.id(),
                card.wallet().value(),
                card.createdAtMillis());
    }

    @Override
    public Optional<Card> find(String hash) {
        return byHash.first(hash);
    }

    @Override
    public Optional<Account> holder(String hash) {
        return holders.first(hash);
    }

    @Override
    public List<Card> list(WalletId wallet, int limit) {
        return database.query(
                SELECT + " WHERE wallet_id = ? ORDER BY revoked_at IS NOT NULL, created_at DESC, id LIMIT ?",
                JdbcCardStore::read,
                wallet.value(),
                limit);
    }

    @Override
    public boolean revoke(WalletId wallet, String id, long atMillis) {
        return database.update(REVOKE + " AND id = ?", atMillis, wallet.value(), id) == 1;
    }

    @Override
    public int revokeAll(WalletId wallet, long atMillis) {
        return database.writeAndGet(sql -> {
            sql.update("UPDATE wallet SET enrolled_by = enrolled_by WHERE id = ?", wallet.value());
            return sql.update(REVOKE, atMillis, wallet.value());
        });
    }

    @Override
    public void markEnrolled(WalletId wallet, String actor) {
        database.update("UPDATE wallet SET enrolled_by = ? WHERE id = ?", actor, wallet.value());
    }

    @Override
    public boolean isEnrolled(WalletId wallet) {
        return database.number("SELECT 1 FROM wallet WHERE id = ? AND enrolled_by IS NOT NULL", wallet.value()) == 1;
    }

    @Override
    public void setOpenToEnrollers(WalletId wallet, boolean isOpen) {
        database.update("UPDATE wallet SET open_to_enrollers = ? WHERE id = ?", isOpen ? 1 : 0, wallet.value());
    }

    @Override
    public boolean isOpenToEnrollers(WalletId wallet) {
        String open = "SELECT 1 FROM wallet WHERE id = ? AND (enrolled_by IS NOT NULL OR open_to_enrollers = 1)";
        return database.number(open, wallet.value()) == 1;
    }

    @Override
    public void markReturned(WalletId wallet) {
        database.update("UPDATE wallet SET returned = 1 WHERE id = ?", wallet.value());
    }

    @Override
    public boolean hasReturned(WalletId wallet) {
        return database.number("SELECT returned FROM wallet WHERE id = ?", wallet.value()) == 1;
    }

    private static Card read(ResultSet row) throws SQLException {
        return new Card(
                row.getString("id"),
                new WalletId(row.getString("wallet_id")),
                row.getLong("created_at"),
                Sql.nullableLong(row, "revoked_at"));
    }
}
