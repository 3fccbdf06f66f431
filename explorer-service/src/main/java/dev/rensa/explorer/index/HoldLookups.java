package dev.rensa.explorer.index;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.service.database.Database;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** What the index knows about holds, from any thread. */
@Singleton
public final class HoldLookups {

    private final Database database;

    public HoldLookups(Database database) {
        this.database = database;
    }

    /**
     * What is known about one id.
     *
     * @param open the terms, if the hold is open at the index's tip
     * @param transactions the newest ones with operations on it, oldest first
     */
    public record Trail(Optional<HoldTerms> open, List<IndexedTransaction> transactions) {}

    public Trail trail(Hash id, int limit) {
        return database.snapshot(sql -> {
            // This comes first, in the same order as in a rebuild.
            List<IndexedTransaction> transactions = sql.query(
                    ChainQueries.TRANSACTIONS + "WHERE t.place IN (SELECT place FROM hold_transaction"
                            + " WHERE id = ? ORDER BY place DESC LIMIT ?) ORDER BY t.place",
                    Rows::transaction,
                    id.toBytes(),
                    limit);
            return new Trail(
                    sql.first("SELECT terms FROM open_hold WHERE id = ?", HoldLookups::terms, id.toBytes()),
                    transactions);
        });
    }

    /** An account's open holds after a {@link HoldSide#position}, which is empty for the first page. */
    public List<HoldTerms> open(HoldSide side, PublicKey account, byte[] after, int limit) {
        return database.query(
                "SELECT terms FROM open_hold WHERE %1$s = ? AND %1$s_position > ? ORDER BY %1$s_position LIMIT ?"
                        .formatted(side == HoldSide.PAYER ? "payer" : "payee"),
                HoldLookups::terms,
                account.toBytes(),
                after,
                limit);
    }

    /** What a payer has reserved: the coins first, and then each asset without its expired lots and without a date. */
    public List<Leg> reservedBy(PublicKey payer) {
        return database.query(
                "SELECT h.asset, SUM(h.amount) FROM open_hold h LEFT JOIN asset a ON a.id = h.asset"
                        + " WHERE h.payer = ? AND h.last_day >= COALESCE(a.today, 0) GROUP BY h.asset ORDER BY h.asset",
                row -> new Leg(AssetId.of(row.getBytes(1)), Day.NEVER, row.getLong(2)),
                payer.toBytes());
    }

    /** The ids that begin with 1 to 64 hexadecimal digits in lower case. */
    public List<Hash> byIdPrefix(String hexPrefix, int limit) {
        String some =
                "SELECT * FROM (SELECT DISTINCT id FROM %1$s WHERE id BETWEEN ? AND ? ORDER BY id LIMIT ?) AS part";
        List<Object> range = List.of(ChainQueries.bytes(hexPrefix, '0'), ChainQueries.bytes(hexPrefix, 'f'), limit);
        return database.query(
                some.formatted("hold_transaction") + " UNION " + some.formatted("open_hold") + " ORDER BY id LIMIT ?",
                row -> Hash.of(row.getBytes(1)),
                range,
                range,
                limit);
    }

    private static HoldTerms terms(ResultSet row) throws SQLException {
        return ByteReader.decodeAll(row.getBytes("terms"), HoldTerms::read);
    }
}
