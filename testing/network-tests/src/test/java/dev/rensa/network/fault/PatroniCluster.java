package dev.rensa.network.fault;

import dev.rensa.cli.local.HealthProbe;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.LocalPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Three PostgreSQL servers under Patroni with etcd, with the configuration of the manual. The services and the standbys
 * reach each server at its distant address. The test's own checks use loopback.
 */
final class PatroniCluster implements AutoCloseable {

    private static final Path CONFIGURATION =
            Path.of(System.getProperty("rensa.root"), "examples/postgresql/patroni.yml");
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final String PASSWORD = "password-of-this-test";
    private static final String OWNER = "postgres";
    private static final Duration POLL = Duration.ofMillis(200);

    private final Path directory;
    private final List<Integer> etcdPorts = LocalPorts.free(2);
    private final List<Member> members =
            IntStream.range(0, 3).mapToObj(Member::new).toList();
    private final DistantMachines machines;
    private final Process etcd;

    /** One machine. */
    final class Member {

        private final int machine;
        private final String name;
        private final List<Integer> ports = LocalPorts.free(2);
        private Process patroni;

        private Member(int machine) {
            this.machine = machine;
            this.name = Character.toString('a' + machine);
        }

        private String distantAddress() {
            return DistantMachines.address(machine) + ":" + ports.getFirst();
        }

        void start() throws IOException {
            machines.setPower(machine, true);
            // PostgreSQL refuses to run as root.
            ProcessBuilder builder = command(
                    name, "setpriv", "--reuid", OWNER, "--regid", OWNER, "--clear-groups", "patroni", "patroni.yml");
            Map<String, String> variables = builder.environment();
            variables.put("PATRONI_NAME", name);
            variables.put("PATRONI_ETCD3_HOSTS", address(etcdPorts.getFirst()));
            variables.put("PATRONI_RESTAPI_LISTEN", address(ports.getLast()));
            variables.put("PATRONI_RESTAPI_CONNECT_ADDRESS", address(ports.getLast()));
            variables.put("PATRONI_POSTGRESQL_LISTEN", "127.0.0.1," + DistantMachines.LISTEN + ":" + ports.getFirst());
            variables.put("PATRONI_POSTGRESQL_CONNECT_ADDRESS", distantAddress());
            variables.put("PATRONI_POSTGRESQL_DATA_DIR", directory.resolve(name).toString());
            variables.put(
                    "PATRONI_POSTGRESQL_PGPASS",
                    directory.resolve(name + ".pgpass").toString());
            variables.put("PATRONI_SUPERUSER_PASSWORD", PASSWORD);
            variables.put("PATRONI_REPLICATION_PASSWORD", PASSWORD);
            try (Stream<Path> versions = Files.list(VERSIONS)) {
                variables.put(
                        "PATRONI_POSTGRESQL_BIN_DIR",
                        versions.max(Path::compareTo).orElseThrow() + "/bin");
            }
            patroni = builder.start();
        }

        /** Its address answers no packet, as after a loss of power. */
        void vanish() throws IOException {
            machines.setPower(machine, false);
            freeze();
        }

        /** Its kernel still accepts connections and data, but the server answers nothing. */
        void freeze() throws IOException {
            // The second pass gets the processes that were started during the first.
            for (int pass = 0; pass < 2; pass++) {
                signal(
                        "STOP",
                        processes().stream().mapToLong(ProcessHandle::pid).toArray());
            }
        }

        void kill() throws IOException {
            if (patroni != null && patroni.isAlive()) {
                freeze();
                processes().forEach(ProcessHandle::destroyForcibly);
                patroni.onExit().join();
                // The server's process may remain as a zombie, which the next start would take for a running server.
                Files.deleteIfExists(directory.resolve(name + "/postmaster.pid"));
            }
        }

        /** Patroni detaches the server from itself. */
        private List<ProcessHandle> processes() throws IOException {
            List<ProcessHandle> roots = new ArrayList<>(List.of(patroni.toHandle()));
            Path pidFile = directory.resolve(name + "/postmaster.pid");
            if (Files.exists(pidFile)) {
                ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).getFirst()))
                        .ifPresent(roots::add);
            }
            return roots.stream()
                    .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                    .toList();
        }

        private boolean is(String role) {
            return HealthProbe.passes(api(role));
        }

        private URI api(String path) {
            return URI.create("http://" + address(ports.getLast()) + "/" + path);
        }

        /** Whether a commit returns, which needs a primary with a synchronous standby. */
        private boolean commits() {
            try {
                number("SELECT 1 FROM pg_logical_emit_message(true, 'test', 'written')");
                return true;
            } catch (SQLException e) {
                return false;
            }
        }

        /** Runs a statement, and returns the first value of its result, or 0. */
        long number(String sql) throws SQLException {
            String url =
                    "jdbc:postgresql://" + address(ports.getFirst()) + "/postgres?socketTimeout=" + Patience.SECONDS;
            try (Connection connection = DriverManager.getConnection(url, OWNER, PASSWORD);
                    Statement statement = connection.createStatement()) {
                return statement.execute(sql) && statement.getResultSet().next()
                        ? statement.getResultSet().getLong(1)
                        : 0;
            }
        }
    }

    /** Starts etcd. */
    PatroniCluster(Path directory, DistantMachines machines) throws IOException {
        this.machines = machines;
        this.directory = directory;
        Files.copy(CONFIGURATION, directory.resolve("patroni.yml"));
        Files.setOwner(
                directory,
                directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(OWNER));
        String clients = "http://" + address(etcdPorts.getFirst());
        String peers = "http://" + address(etcdPorts.getLast());
        etcd = command(
                        "etcd",
                        "etcd",
                        "--listen-client-urls=" + clients,
                        "--advertise-client-urls=" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=default=" + peers)
                .start();
    }

    void start() throws IOException {
        for (Member member : members) {
            member.start();
        }
        awaitWhole();
    }

    /** Creates a role without privileges and its database, and returns the service's settings. The URL has no options, and begins with the primary. */
    Map<String, String> createDatabase(String service) throws SQLException {
        String name = "rensa_" + service;
        primary().number("CREATE ROLE " + name + " LOGIN PASSWORD '" + PASSWORD + "'");
        primary().number("CREATE DATABASE " + name + " OWNER " + name);
        Member first = primary();
        String hosts = Stream.concat(Stream.of(first), besides(first).stream())
                .map(Member::distantAddress)
                .collect(Collectors.joining(","));
        String prefix = "rensa." + service + ".postgresql.";
        return Map.of(
                prefix + "enabled",
                "true",
                prefix + "url",
                "jdbc:postgresql://" + hosts + "/" + name,
                prefix + "password",
                PASSWORD);
    }

    Member primary() {
        return await("primary");
    }

    Member synchronousStandby() {
        return await("synchronous");
    }

    List<Member> besides(Member one) {
        return members.stream().filter(each -> !each.equals(one)).toList();
    }

    private Member await(String role) {
        return Patience.await()
                .alias(role)
                .pollInterval(POLL)
                .until(() -> members.stream().filter(each -> each.is(role)).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    void awaitWhole() {
        Patience.await()
                .alias("two standbys stream")
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(() -> primary()
                                .number(
                                        "SELECT COUNT(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name IN ('a', 'b', 'c')")
                        == 2);
        synchronousStandby();
    }

    static void awaitCommit(List<Member> candidates) {
        Patience.await()
                .alias("a commit")
                .pollInterval(POLL)
                .until(() -> candidates.stream().anyMatch(Member::commits));
    }

    /** Begins a switchover, and does not wait for Patroni's answer, which comes after the promotion. */
    void switchOver(Member from) {
        String body = "{\"leader\":\"%s\",\"candidate\":\"%s\"}".formatted(from.name, synchronousStandby().name);
        HttpRequest request = HttpRequest.newBuilder(from.api("switchover"))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        var _ = HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.discarding());
    }

    static void signal(String name, long... processes) throws IOException {
        String ids = LongStream.of(processes).mapToObj(Long::toString).collect(Collectors.joining(" "));
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + ids)
                .start()
                .onExit()
                .join();
    }

    private ProcessBuilder command(String log, String... words) {
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve(log + ".log").toFile()));
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        return builder;
    }

    private static String address(int port) {
        return "127.0.0.1:" + port;
    }

    @Override
    public void close() throws IOException {
        etcd.destroyForcibly().onExit().join();
        for (Member member : members) {
            member.kill();
        }
    }
}
