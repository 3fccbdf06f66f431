package dev.rensa.explorer.store;

import dev.rensa.explorer.tree.Reorganisation;
import dev.rensa.explorer.tree.ReorganisationStore;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Database;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Reorganisations in SQL that SQLite and PostgreSQL both support. */
@Singleton
public final class SqlReorganisationStore implements ReorganisationStore {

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

    public SqlReorganisationStore(Database database) {
        this.database = database;
    }

    @Override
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

    @Override
    public List<Reorganisation> before(BlockHash network, long timeMillis, String nodeKey, int limit) {
        return database.query(
                "SELECT * FROM reorganisation WHERE network = ? AND (time_millis, node_key) < (?, ?)"
                        + " ORDER BY time_millis DESC, node_key DESC LIMIT ?",
                SqlReorganisationStore::read,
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
