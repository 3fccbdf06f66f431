package dev.rensa.wallet.store.limit;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The sums of one wallet's rows in {@code policy_spend}, during the transaction that has locked its policy. */
public final class SpentSums {

    private static final String COIN = "coin";
    private static final String NAME = "COALESCE(asset, '" + COIN + "')";
    private static final String AMOUNT = "COALESCE(units, cost)";

    private final Sql sql;
    private final String wallet;
    private final Map<String, Long> sums;

    private SpentSums(Sql sql, String wallet, Map<String, Long> sums) {
        this.sql = sql;
        this.wallet = wallet;
        this.sums = sums;
    }

    /** Locks a policy until the transaction ends. Returns its stored sums if they are valid. */
    public static Optional<String> lock(Sql sql, String wallet) throws SQLException {
        return sql
                .query(
                        "UPDATE policy SET changes = changes + 1, summed_changes = summed_changes + 1"
                                + " WHERE wallet_id = ? RETURNING CASE WHEN summed_changes = changes THEN sums END",
                        row -> Optional.ofNullable(row.getString(1)),
                        wallet)
                .stream()
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Locks a policy. It reads all rows only after an earlier version has changed them. */
    public static SpentSums open(Sql sql, String wallet) throws SQLException {
        Optional<String> stored = lock(sql, wallet);
        Map<String, Long> sums = decode(stored.orElse(""));
        if (stored.isEmpty()) {
            sql.forEach(
                    "SELECT " + NAME + ", SUM(" + AMOUNT + ") FROM policy_spend WHERE wallet_id = ? GROUP BY asset",
                    row -> sums.put(row.getString(1).strip(), row.getLong(2)),
                    wallet);
        }
        return new SpentSums(sql, wallet, sums);
    }

    /** What is counted after a time, without a lock. */
    static long read(Database database, String wallet, @Nullable AssetId asset, long sinceMillis) {
        String sum = "SELECT SUM(" + AMOUNT + ") FROM policy_spend WHERE wallet_id = ? AND " + NAME + " = ? AND at ";
        List<Object> rows = List.of(wallet, name(asset), sinceMillis);
        return database.first(
                        "SELECT sums, (" + sum + "<= ?) FROM policy WHERE wallet_id = ? AND summed_changes = changes",
                        row -> decode(row.getString(1)).getOrDefault(name(asset), 0L) - row.getLong(2),
                        rows,
                        wallet)
                .orElseGet(() -> database.number(sum + "> ?", rows));
    }

    /** Lowers the units that are counted under a name. A repetition changes nothing. */
    public static void lower(Sql sql, String wallet, String name, AssetId asset, long units) throws SQLException {
        SpentSums sums = open(sql, wallet);
        long counted = sql.number("SELECT units FROM policy_spend WHERE id = ?", name);
        if (counted > units) {
            sql.update("UPDATE policy_spend SET units = ? WHERE id = ?", units, name);
            sums.add(asset, units - counted);
            sums.save();
        }
    }

    /** Counts an amount that no limit can refuse. A name that is counted already changes nothing. */
    void insert(String name, @Nullable AssetId asset, long amount, long atMillis) throws SQLException {
        int added = sql.update(
                Sql.insert("policy_spend", "id, wallet_id, at, cost, asset, units, holders")
                        + " ON CONFLICT (id) DO NOTHING",
                name,
                wallet,
                atMillis,
                asset == null ? amount : 0L,
                asset == null ? null : asset.toHex(),
                asset == null ? null : Long.valueOf(amount),
                1);
        add(asset, added * amount);
    }

    /** Subtracts an amount from what is counted under a name, down to 0. */
    void subtract(String name, @Nullable AssetId asset, long amount) throws SQLException {
        String column = asset == null ? "cost" : "units";
        long less = Math.min(amount, sql.number("SELECT " + column + " FROM policy_spend WHERE id = ?", name));
        if (less > 0) {
            sql.update("UPDATE policy_spend SET " + column + " = " + column + " - ? WHERE id = ?", less, name);
            add(asset, -less);
        }
    }

    public long of(@Nullable AssetId asset) {
        return sums.getOrDefault(name(asset), 0L);
    }

    public void add(@Nullable AssetId asset, long amount) {
        sums.merge(name(asset), amount, Long::sum);
    }

    /** Deletes rows of the wallet, and subtracts their amounts. */
    public void delete(String condition, Object parameter) throws SQLException {
        sql.query(
                        "DELETE FROM policy_spend WHERE wallet_id = ? AND " + condition + " RETURNING " + NAME + ", "
                                + AMOUNT,
                        row -> Map.entry(row.getString(1).strip(), row.getLong(2)),
                        wallet,
                        parameter)
                .forEach(deleted -> sums.merge(deleted.getKey(), -deleted.getValue(), Long::sum));
    }

    /** Must follow any change of the rows. */
    public void save() throws SQLException {
        String text = sums.entrySet().stream()
                .filter(each -> each.getValue() != 0)
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining("\n"));
        sql.update("UPDATE policy SET sums = ?, summed_changes = changes WHERE wallet_id = ?", text, wallet);
    }

    private static Map<String, Long> decode(String text) {
        Map<String, Long> sums = new TreeMap<>();
        text.lines().map(line -> line.split(" ", 2)).forEach(words -> sums.put(words[0], Long.parseLong(words[1])));
        return sums;
    }

    private static String name(@Nullable AssetId asset) {
        return asset == null ? COIN : asset.toHex();
    }
}
