package dev.rensa.explorer.store;

import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.service.database.AppliedMigrations;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Schema;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;

/** The explorer's database. Thread-safe. */
public final class ExplorerDatabase extends Database {

    /** 64 MiB of pages for the one connection that writes. With the usual 2 MiB, indexes are read again and again. */
    private static final String LARGE_CACHE = "PRAGMA cache_size = -65536";

    /** Commits need not wait for the disk. Data lost in a server crash is fetched from the nodes again. */
    private static final String ASYNCHRONOUS_COMMIT = "SET LOCAL synchronous_commit = off";

    /** The last migration of release 0.1. */
    private static final String FIRST_RELEASE = "5";

    private static final String NO_ADDITIONS = "0";

    public ExplorerDatabase(DataSource source) {
        super(source, "explorer", Map.of(Dialect.SQLITE, LARGE_CACHE, Dialect.POSTGRESQL, ASYNCHRONOUS_COMMIT));
    }

    /**
     * Migrates the schema. The tables of another version are refused, even those of a newer one.
     *
     * @param remedy what to do with an incompatible database
     */
    public static void migrate(Flyway flyway, String remedy) {
        String incompatible = "Another version of the explorer made its database with a different schema. Everything"
                + " except the history can be rebuilt from the nodes: " + remedy
                + ", and start the explorer again; it rebuilds its index.";
        if (!AppliedMigrations.areCurrent(flyway)) {
            Schema.requireNotNewer(flyway, incompatible);
            Schema.migrate(flyway, FIRST_RELEASE, incompatible);
        }
        Flyway additions = additions(flyway);
        if (!AppliedMigrations.areCurrent(additions)) {
            Schema.migrate(additions, NO_ADDITIONS, incompatible);
        }
    }

    /**
     * Migrations that older versions can ignore. They have their own history table, because a released version refuses
     * to start if it finds an unknown migration in its table, and a rollback would fail.
     */
    static Flyway additions(Flyway flyway) {
        Map<String, String> placeholders =
                new HashMap<>(flyway.getConfiguration().getPlaceholders());
        Dialect dialect = new ExplorerDatabase(flyway.getConfiguration().getDataSource()).dialect();
        placeholders.put("is_coin", isCoin(dialect));
        placeholders.put("is_joint_coin", isJointCoin(dialect));
        placeholders.put("is_revised_coin", isRevisedCoin(dialect));
        return Flyway.configure(flyway.getConfiguration().getClassLoader())
                .configuration(flyway.getConfiguration())
                .table("flyway_additions_history")
                .sqlMigrationSuffixes(".ddl")
                .placeholders(placeholders)
                .baselineOnMigrate(true)
                .baselineVersion(NO_ADDITIONS)
                .load();
    }

    /** The condition for a transaction of version 1. A partial index serves only queries that repeat its literal. */
    public static String isCoin(Dialect dialect) {
        return beginsWith("01", dialect);
    }

    /** The same for a coin transfer from a joint account. */
    public static String isJointCoin(Dialect dialect) {
        return beginsWith("03", dialect);
    }

    /** The same after that account has changed its signers. */
    public static String isRevisedCoin(Dialect dialect) {
        return beginsWith("05", dialect);
    }

    private static String beginsWith(String hex, Dialect dialect) {
        return "substr(raw, 1, 1) = " + (dialect == Dialect.SQLITE ? "x'" + hex + "'" : "decode('" + hex + "', 'hex')");
    }

    /** The first eight bytes as a signed number that orders as the unsigned bytes do. */
    public static long order(Bytes32 id) {
        return id.prefix() ^ Long.MIN_VALUE;
    }
}
