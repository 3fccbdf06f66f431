package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.execution.OperationRules;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.asset.ValidityStore;
import dev.rensa.wallet.store.record.SearchTerm;
import dev.rensa.wallet.store.record.TransferChange;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The default validity of assets in a table. An asset's id is the same on every network. */
@Singleton
public final class JdbcValidityStore implements ValidityStore {

    /** Only one definition of an asset succeeds, and the oldest has the lowest nonce. */
    private static final int MAX_OPEN_DEFINITIONS = 10;

    private final Database database;

    public JdbcValidityStore(Database database) {
        this.database = database;
    }

    @Override
    public Validity find(AssetId asset) {
        // The definition may become final between the first two queries.
        return stored(asset)
                .or(() -> ofOpenDefinition(asset))
                .or(() -> stored(asset))
                .orElse(Validity.FOREVER);
    }

    /** A node shows an asset before the wallet has seen its definition become final. */
    private Optional<Validity> ofOpenDefinition(AssetId asset) {
        return database
                .query(
                        TransferRows.SELECT + " WHERE " + TransferRows.OPEN + " AND fee >= ? AND "
                                + SearchTerm.ASSET.matchesSql("sent") + " ORDER BY network, id LIMIT "
                                + MAX_OPEN_DEFINITIONS,
                        TransferRows::read,
                        OperationRules.DEFINITION_FEE.mon(),
                        asset,
                        SearchTerm.ASSET.of(asset))
                .stream()
                .filter(transfer -> !transfer.isBeingCancelled())
                .flatMap(transfer -> Stream.ofNullable(validities(transfer).get(asset)))
                .findFirst();
    }

    private Optional<Validity> stored(AssetId asset) {
        return database.first(
                "SELECT months, days, month_end FROM asset_validity WHERE asset = ?",
                row -> new Validity(row.getInt(1), row.getInt(2), row.getInt(3) != 0),
                asset.toHex());
    }

    @Override
    public void save(AssetId asset, Validity validity) {
        database.write(sql -> save(sql, asset, validity));
    }

    /** Saves the validities of definitions that have become final. A request that fails changes none. */
    static void saveDefined(Sql sql, List<TransferChange> changes) throws SQLException {
        for (TransferChange change : changes) {
            if (change.after().state() == TransferState.FINAL) {
                for (Map.Entry<AssetId, Validity> defined :
                        validities(change.after()).entrySet()) {
                    save(sql, defined.getKey(), defined.getValue());
                }
            }
        }
    }

    private static void save(Sql sql, AssetId asset, Validity validity) throws SQLException {
        sql.update(
                Sql.insert("asset_validity", "asset, months, days, month_end")
                        + " ON CONFLICT (asset) DO UPDATE SET months = excluded.months, days = excluded.days,"
                        + " month_end = excluded.month_end",
                asset.toHex(),
                validity.months(),
                validity.days(),
                validity.monthEnd() ? 1 : 0);
    }

    private static Map<AssetId, Validity> validities(Transfer transfer) {
        return transfer.order() instanceof Order.Assets assets
                ? assets.operations().validities()
                : Map.of();
    }
}
