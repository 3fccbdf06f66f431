package dev.rensa.bench.database;

import dev.rensa.network.line.Lines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;

/** Puts a server behind relays, and gives it a streaming standby. Distance and replication can change under load. */
public final class DistantPostgres implements AutoCloseable {

    private static final int CLIENT = 0;
    private static final int PRIMARY = 1;
    private static final int STANDBY = 2;

    private final Lines lines = new Lines();
    private final BenchPostgres primary;
    private final BenchPostgres standby;
    private final int port;

    /** Takes a server that nothing has used yet. */
    public DistantPostgres(BenchPostgres primary, Path directory) {
        this.primary = primary;
        setRoundTrip(Duration.ZERO);
        this.port = lines.route(CLIENT, PRIMARY, primary.port());
        this.standby =
                primary.startStandby(directory.resolve("standby"), lines.route(STANDBY, PRIMARY, primary.port()));
    }

    /** What a service must be told to reach the primary over its relay. */
    public Map<String, String> settings(String service) {
        return BenchPostgres.settings(service, port);
    }

    /** The time that the relays add between any two machines. */
    public void setRoundTrip(Duration time) {
        IntStream.of(CLIENT, PRIMARY, STANDBY)
                .forEach(machine -> lines.to(machine).setDelay(time.dividedBy(2)));
    }

    /** Whether commits wait for the standby. */
    public void setSynchronous(boolean isSynchronous) {
        ServiceTables tables = primary.tables();
        tables.execute("ALTER SYSTEM SET synchronous_standby_names = '" + (isSynchronous ? "*" : "") + "'");
        tables.execute("SELECT pg_reload_conf()");
        tables.awaitZero(
                "the standby has its role",
                "SELECT 1 - COUNT(*) FROM pg_stat_replication WHERE sync_state = '" + (isSynchronous ? "sync" : "async")
                        + "'");
    }

    @Override
    public void close() {
        try (lines) {
            standby.close();
        }
    }
}
