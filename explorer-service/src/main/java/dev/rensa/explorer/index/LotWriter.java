package dev.rensa.explorer.index;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps lots and holdings within one write of the index. */
final class LotWriter {

    private static final String ADD_TO_LOT = """
            INSERT INTO lot (holder, symbol, last_day, amount) VALUES (?, ?, ?, ?)
            ON CONFLICT (holder, symbol, last_day) DO UPDATE SET amount = lot.amount + excluded.amount
            """;

    private static final String NOTE_LOT = """
            INSERT INTO lot_history (holder, symbol, last_day, height, amount)
            SELECT holder, symbol, last_day, ?, amount FROM lot WHERE holder = ? AND symbol = ? AND last_day = ?
            """;

    private static final String ADD_TO_HOLDING = """
            INSERT INTO holding (symbol, holder, amount) VALUES (?, ?, ?)
            ON CONFLICT (symbol, holder) DO UPDATE SET amount = holding.amount + excluded.amount
            """;

    private static final String EXPIRE = """
            UPDATE holding SET amount = holding.amount - gone.amount
            FROM (SELECT holder, SUM(amount) AS amount FROM lot
                WHERE symbol = ? AND last_day >= ? AND last_day < ? AND amount > 0 GROUP BY holder) AS gone
            WHERE holding.symbol = ? AND holding.holder = gone.holder
            """;

    private static final String REVIVE = """
            INSERT INTO holding (symbol, holder, amount)
            SELECT symbol, holder, SUM(amount) FROM lot
            WHERE symbol = ? AND last_day >= ? AND last_day < ? AND amount > 0 GROUP BY symbol, holder
            ON CONFLICT (symbol, holder) DO UPDATE SET amount = holding.amount + excluded.amount
            """;

    private final Sql sql;

    /** An asset, and the first day whose lots its holdings contain. */
    private record AssetDay(AssetDefinition definition, int day) {}

    LotWriter(Sql sql) {
        this.sql = sql;
    }

    /** Applies what a block changes in the lots of one asset. A lot changes at most once per height. */
    void add(String symbol, long height, Map<LotKey, Long> changes) throws SQLException {
        for (List<Map.Entry<LotKey, Long>> part : Sql.chunks(List.copyOf(changes.entrySet()))) {
            sql.batch(ADD_TO_LOT, part, it -> Sql.values(key(symbol, it.getKey()), it.getValue()));
            sql.batch(NOTE_LOT, part, it -> Sql.values(height, key(symbol, it.getKey())));
        }
        addToHoldings(symbol, changes, 1);
    }

    /** Takes back what {@link #add} did. None of the lots may count as expired. */
    void remove(String symbol, long height, Map<LotKey, Long> changes) throws SQLException {
        String isLot = "holder = ? AND symbol = ? AND last_day = ?";
        sql.batch(ADD_TO_LOT, changes.entrySet(), it -> Sql.values(key(symbol, it.getKey()), -it.getValue()));
        sql.batch(
                "DELETE FROM lot_history WHERE " + isLot + " AND height = ?",
                changes.keySet(),
                lot -> Sql.values(key(symbol, lot), height));
        sql.batch(
                "DELETE FROM lot WHERE " + isLot + " AND NOT EXISTS (SELECT 1 FROM lot_history WHERE " + isLot + ")",
                changes.keySet(),
                lot -> Sql.values(key(symbol, lot), key(symbol, lot)));
        addToHoldings(symbol, changes, -1);
    }

    /** Deletes the amounts that these lots had before a height. */
    void forgetBefore(String symbol, long height, Set<LotKey> lots) throws SQLException {
        sql.batch(
                "DELETE FROM lot_history WHERE holder = ? AND symbol = ? AND last_day = ? AND height < ?",
                lots,
                lot -> Sql.values(key(symbol, lot), height));
    }

    /** Deletes the lots that had expired at a time. */
    void forgetExpired(long timeMillis) throws SQLException {
        String expired = "FROM lot WHERE symbol = ? AND last_day < ?";
        for (AssetDay asset : assets("WHERE today_end_millis > ?", timeMillis)) {
            List<Object> before = List.of(
                    asset.definition().symbol(),
                    asset.definition().dayAt(timeMillis).number());
            sql.updateWithFreshPlan(
                    "DELETE FROM lot_history WHERE (holder, symbol, last_day) IN (SELECT holder, symbol, last_day "
                            + expired + ")",
                    before);
            sql.updateWithFreshPlan("DELETE " + expired, before);
        }
    }

    private void addToHoldings(String symbol, Map<LotKey, Long> changes, int sign) throws SQLException {
        Map<PublicKey, Long> byHolder = new HashMap<>();
        changes.forEach((lot, change) -> byHolder.merge(lot.holder(), sign * change, Long::sum));
        long added = byHolder.size();
        for (List<PublicKey> holders : Sql.chunks(List.copyOf(byHolder.keySet()))) {
            added -= sql.number(
                    "SELECT COUNT(*) FROM holding WHERE symbol = ? AND holder IN " + Sql.placeholders(holders.size()),
                    symbol,
                    holders.stream().map(PublicKey::toBytes).toList());
            sql.batch(ADD_TO_HOLDING, holders, holder -> Sql.values(symbol, holder.toBytes(), byHolder.get(holder)));
        }
        countHolders(symbol, added);
    }

    /** Takes the lots that have expired at a time out of the holdings. Each asset has this work once a day. */
    void expire(long timeMillis) throws SQLException {
        for (AssetDay asset : assets("WHERE today_end_millis <= ?", timeMillis)) {
            String symbol = asset.definition().symbol();
            Day today = asset.definition().dayAt(timeMillis);
            sql.updateWithFreshPlan(EXPIRE, symbol, asset.day(), today.number(), symbol);
            countHolders(symbol, 0);
            setToday(asset.definition(), today);
        }
    }

    /** Goes back to an earlier time: the lots that have expired since then count again. */
    void revive(long timeMillis) throws SQLException {
        for (AssetDay asset : assets("WHERE today_end_millis > ?", timeMillis)) {
            String symbol = asset.definition().symbol();
            Day today = asset.definition().dayAt(timeMillis);
            if (today.number() < asset.day()) {
                sql.updateWithFreshPlan(REVIVE, symbol, today.number(), asset.day());
                sql.update(
                        "UPDATE asset SET holders = (SELECT COUNT(*) FROM holding WHERE symbol = ?) WHERE symbol = ?",
                        symbol,
                        symbol);
                setToday(asset.definition(), today);
            }
        }
    }

    private List<AssetDay> assets(String condition, long timeMillis) throws SQLException {
        return sql.query(
                "SELECT definition, today FROM asset " + condition,
                row -> new AssetDay(AssetDefinition.decode(row.getBytes(1)), row.getInt(2)),
                timeMillis);
    }

    private void setToday(AssetDefinition asset, Day today) throws SQLException {
        sql.update(
                "UPDATE asset SET today = ?, today_end_millis = ? WHERE symbol = ?",
                today.number(),
                asset.endMillis(today),
                asset.symbol());
    }

    private void countHolders(String symbol, long added) throws SQLException {
        int emptied = sql.update("DELETE FROM holding WHERE symbol = ? AND amount = 0", symbol);
        sql.update("UPDATE asset SET holders = holders + ? WHERE symbol = ?", added - emptied, symbol);
    }

    private static List<Object> key(String symbol, LotKey lot) {
        return List.of(lot.holder().toBytes(), symbol, lot.lastDay().number());
    }
}
