package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PublicKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads the table {@code account}. */
public final class AccountRows {

    public static final String SELECT = "SELECT wallet_id, account_index, public_key, created_at, label FROM account";

    private AccountRows() {}

    public static Account read(ResultSet row) throws SQLException {
        return new Account(
                new WalletId(row.getString("wallet_id")),
                row.getInt("account_index"),
                PublicKey.fromHex(row.getString("public_key")),
                row.getLong("created_at"),
                row.getString("label"));
    }
}
