package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.asset.ValidityStore;
import jakarta.inject.Singleton;
import java.sql.SQLException;

/** The default validity of assets in a table. An asset's id is the same on every network. */
@Singleton
public final class JdbcValidityStore implements ValidityStore {

    private final Database database;

    public JdbcValidityStore(Database database) {
        this.database = database;
    }

    @Override
    public Validity find(AssetId asset) {
        return database.first(
                        "SELECT months, days, month_end FROM asset_validity WHERE asset = ?",
                        row -> new Validity(row.getInt(1), row.getInt(2), row.getInt(3) != 0),
                        asset.toHex())
                .orElse(Validity.FOREVER);
    }

    @Override
    public void save(AssetId asset, Validity validity) {
        database.write(sql -> save(sql, asset, validity));
    }

    static void save(Sql sql, AssetId asset, Validity validity) throws SQLException {
        sql.update(
                Sql.insert("asset_validity", "asset, months, days, month_end")
                        + " ON CONFLICT (asset) DO UPDATE SET months = excluded.months, days = excluded.days,"
                        + " month_end = excluded.month_end",
                asset.toHex(),
                validity.months(),
                validity.days(),
                validity.monthEnd() ? 1 : 0);
    }
}
