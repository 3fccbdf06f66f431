package dev.rensa.explorer.tree;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Stores the reorganisations that the explorer has seen. Thread-safe. */
@Singleton
public final class ReorganisationStore {

    /** Maximum number of records. The oldest are deleted. One reorganisation per minute reaches it in a week. */
    public static final int MAX_KEPT = 10_000;

    private static final String INSERT = """
            INSERT INTO reorganisation (network, time_millis, node_key, node, fork, fork_height, from_tip, to_tip,
                to_height, depth, returned)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING
            """;

    private static final String DELETE_OLD = """
            DELETE FROM reorganisation WHERE network = ? AND time_millis <
                (SELECT time_millis FROM reorganisation WHERE network = ? ORDER BY time_millis DESC LIMIT 1 OFFSET ?)
            """;

    private final Database database;

    public ReorganisationStore(Database database) {
        this.database = database;
    }

    /** Stores a reorganisation, unless its node already has a record with the same time. */
    public void add(Reorganisation found) {
        byte[] network = found.network().toBytes();
        database.write(sql -> {
            sql.update(
                    INSERT,
                    network,
                    found.timeMillis(),
                    found.nodeKey(),
                    found.node(),
                    found.fork().toBytes(),
                    found.forkHeight(),
                    found.from().toBytes(),
                    found.to().toBytes(),
                    found.toHeight(),
                    found.depth(),
                    found.returned());
            sql.update(DELETE_OLD, network, network, MAX_KEPT - 1);
        });
    }

    /**
     * A page of a network's reorganisations, newest first.
     *
     * @param timeMillis time of the last record of the previous page; {@link Long#MAX_VALUE} for the first page
     * @param nodeKey node of that record, because several nodes may change in the same moment
     */
    public List<Reorganisation> before(BlockHash network, long timeMillis, String nodeKey, int limit) {
        return database.query(
                "SELECT * FROM reorganisation WHERE network = ? AND (time_millis, node_key) < (?, ?)"
                        + " ORDER BY time_millis DESC, node_key DESC LIMIT ?",
                ReorganisationStore::read,
                network.toBytes(),
                timeMillis,
                nodeKey,
                limit);
    }

    private static Reorganisation read(ResultSet row) throws SQLException {
        int returned = row.getInt("returned");
        boolean unknown = row.wasNull();
        return new Reorganisation(
                BlockHash.of(row.getBytes("network")),
                row.getString("node_key"),
                row.getString("node"),
                row.getLong("time_millis"),
                BlockHash.of(row.getBytes("fork")),
                row.getLong("fork_height"),
                BlockHash.of(row.getBytes("from_tip")),
                BlockHash.of(row.getBytes("to_tip")),
                row.getLong("to_height"),
                row.getInt("depth"),
                unknown ? null : returned);
    }
}
