package dev.rensa.explorer.index;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.service.database.Database;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** What the index knows about assets, from any thread. Amounts are in an asset's smallest unit. */
@Singleton
public final class AssetLookups {

    private static final String ASSETS = "SELECT id, definition, height, holders FROM asset ";

    private static final String BALANCE = """
            SELECT SUM((
                SELECT h.amount FROM lot_history h
                WHERE h.holder = l.holder AND h.symbol = l.symbol AND h.last_day = l.last_day AND h.height <= ?
                ORDER BY h.height DESC LIMIT 1))
            FROM lot l WHERE l.holder = ? AND l.symbol = ? AND l.last_day >= ?
            """;

    private final Database database;

    public AssetLookups(Database database) {
        this.database = database;
    }

    public Optional<IndexedAsset> asset(AssetId id) {
        return database.first(ASSETS + "WHERE id = ?", AssetLookups::read, id.toBytes());
    }

    public Optional<IndexedAsset> asset(String symbol) {
        return database.first(ASSETS + "WHERE symbol = ?", AssetLookups::read, symbol);
    }

    /** Assets whose symbols begin with some capitals and digits, in their order. */
    public List<IndexedAsset> bySymbolPrefix(String prefix, int limit) {
        return database.query(
                ASSETS + "WHERE symbol LIKE ? ORDER BY symbol LIMIT ?", AssetLookups::read, prefix + "%", limit);
    }

    public boolean areMoreThan(int count) {
        return database.number("SELECT COUNT(*) FROM (SELECT 1 FROM asset LIMIT ?) AS some_assets", count + 1) > count;
    }

    /** Assets whose ids begin with 1 to 64 hexadecimal digits in lower case. */
    public List<IndexedAsset> byIdPrefix(String hexPrefix, int limit) {
        return database.query(
                ASSETS + "WHERE id BETWEEN ? AND ? ORDER BY id LIMIT ?",
                AssetLookups::read,
                ChainQueries.bytes(hexPrefix, '0'),
                ChainQueries.bytes(hexPrefix, 'f'),
                limit);
    }

    /** The holders with the largest amounts, without expired lots. */
    public List<Holder> largestHolders(String symbol, int limit) {
        return database.query(
                "SELECT holder, amount FROM holding WHERE symbol = ? ORDER BY amount DESC, holder DESC LIMIT ?",
                row -> new Holder(PublicKey.of(row.getBytes(1)), row.getLong(2)),
                symbol,
                limit);
    }

    /** The amount in open holds, without expired lots. It is outstanding, but in no holder's lots. */
    public long inHolds(AssetId id) {
        return database.number(
                "SELECT SUM(amount) FROM open_hold WHERE asset = ? AND last_day >= (SELECT today FROM asset WHERE id = ?)",
                id.toBytes(),
                id.toBytes());
    }

    /** Transactions with operations on an asset, newest first, before a place of {@link AccountHistory}. */
    public AccountHistory.Page transactions(String symbol, long before, int limit) {
        List<IndexedTransaction> found = database.query(
                ChainQueries.TRANSACTIONS + "WHERE t.place IN (SELECT place FROM asset_transaction"
                        + " WHERE symbol = ? AND place < ? ORDER BY place DESC LIMIT ?) ORDER BY t.place DESC",
                Rows::transaction,
                symbol,
                before,
                limit);
        return new AccountHistory.Page(
                found.stream().<AccountEntry>map(AccountEntry.Transfer::new).toList(),
                found.isEmpty()
                        ? AccountHistory.END
                        : Place.of(found.getLast().height(), found.getLast().position()));
    }

    /** The symbols of the assets that an account has ever held. */
    public List<String> heldBy(PublicKey key, int limit) {
        return database.query(
                "SELECT DISTINCT symbol FROM lot WHERE holder = ? ORDER BY symbol LIMIT ?",
                row -> row.getString(1),
                key.toBytes(),
                limit);
    }

    /** An account's amount after a block, without the lots that have expired at a time. */
    public long balance(PublicKey key, AssetDefinition asset, long height, long timeMillis) {
        return database.number(
                BALANCE,
                height,
                key.toBytes(),
                asset.symbol(),
                asset.dayAt(timeMillis).number());
    }

    /** The lots of an account that expire after one time and not after another, by their last days. */
    public List<Lot> expiries(PublicKey key, AssetDefinition asset, long afterMillis, long untilMillis) {
        AssetId id = asset.id();
        return database.query(
                "SELECT last_day, amount FROM lot WHERE holder = ? AND symbol = ? AND last_day >= ? AND last_day < ?"
                        + " AND amount > 0 ORDER BY last_day",
                row -> new Lot(new LotKey(key, id, new Day(row.getInt(1))), row.getLong(2)),
                key.toBytes(),
                asset.symbol(),
                asset.dayAt(afterMillis).number(),
                asset.dayAt(untilMillis).number());
    }

    private static IndexedAsset read(ResultSet row) throws SQLException {
        return new IndexedAsset(
                AssetId.of(row.getBytes("id")),
                AssetDefinition.decode(row.getBytes("definition")),
                row.getLong("height"),
                row.getLong("holders"));
    }

    /** An account and the sum of its lots. */
    public record Holder(PublicKey key, long amount) {}
}
