package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletNumberStore;
import dev.rensa.wallet.key.WalletNumbers;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.UnaryOperator;

/** The numbers of wallets, in one row. */
@Singleton
public final class JdbcWalletNumberStore implements WalletNumberStore {

    private static final String COLUMNS = "last_number, next_searched, highest_lost, gap, accounts_after";

    /** Creates the row or locks it. */
    private static final String LOCK =
            "INSERT INTO wallet_number (id, last_number, highest_lost, gap) VALUES (1, 0, 0, " + WalletNumbers.GAP
                    + ") ON CONFLICT (id) DO UPDATE SET gap = wallet_number.gap RETURNING " + COLUMNS;

    private final Database database;

    public JdbcWalletNumberStore(Database database) {
        this.database = database;
    }

    @Override
    public WalletNumbers load() {
        return database.first("SELECT " + COLUMNS + " FROM wallet_number", JdbcWalletNumberStore::read)
                .orElse(WalletNumbers.NONE);
    }

    @Override
    public WalletNumbers change(UnaryOperator<WalletNumbers> change) {
        return database.writeAndGet(sql -> change(sql, change));
    }

    static WalletNumbers change(Sql sql, UnaryOperator<WalletNumbers> change) throws SQLException {
        WalletNumbers next =
                change.apply(sql.first(LOCK, JdbcWalletNumberStore::read).orElseThrow());
        sql.update(
                "UPDATE wallet_number SET last_number = ?, next_searched = ?, highest_lost = ?, gap = ?, accounts_after = ?",
                next.last(),
                Sql.typed(next.nextSearched(), JDBCType.BIGINT),
                next.highestLost(),
                next.gap(),
                Sql.typed(next.accountsAfter(), JDBCType.VARCHAR));
        return next;
    }

    private static WalletNumbers read(ResultSet row) throws SQLException {
        return new WalletNumbers(
                row.getLong("last_number"),
                Sql.nullableLong(row, "next_searched"),
                row.getLong("highest_lost"),
                row.getInt("gap"),
                row.getString("accounts_after"));
    }
}
