package dev.rensa.bench.database;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A PostgreSQL server of its own, with the settings that it comes with but for its memory. */
public final class BenchPostgres implements AutoCloseable {

    private static final String PID_FILE = "postmaster.pid";

    private final EmbeddedPostgres server;
    private final ProcessHandle postmaster;

    /** Starts one whose data lie below a folder. */
    public BenchPostgres(Path directory) {
        Path data = directory.resolve("postgresql");
        try {
            server = EmbeddedPostgres.builder()
                    .setDataDirectory(data)
                    .setServerConfig("shared_buffers", "512MB")
                    .setServerConfig("max_wal_size", "4GB")
                    // The library switches both off.
                    .setServerConfig("fsync", "on")
                    .setServerConfig("synchronous_commit", "on")
                    .start();
            String id = Files.readAllLines(data.resolve(PID_FILE)).getFirst();
            postmaster = ProcessHandle.of(Long.parseLong(id)).orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What a service, {@code explorer} or {@code wallet}, must be told to use it. */
    public Map<String, String> settings(String service) {
        String prefix = "rensa." + service + ".postgresql.";
        return Map.of(
                prefix + "enabled", "true",
                prefix + "url", "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres",
                prefix + "username", "postgres");
    }

    public ServiceTables tables() {
        return new ServiceTables(server.getJdbcUrl("postgres", "postgres"));
    }

    /** The server's main process, and those that it has started. */
    public List<Long> processIds() {
        return Stream.concat(Stream.of(postmaster), postmaster.children())
                .map(ProcessHandle::pid)
                .toList();
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
