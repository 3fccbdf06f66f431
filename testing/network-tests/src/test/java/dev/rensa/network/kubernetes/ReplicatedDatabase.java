package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.Surroundings.MACHINES;

import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.RensaScript;
import java.time.Duration;
import java.util.UUID;

/** PostgreSQL with TLS and a synchronous standby. The Service {@code database} leads to the primary. */
final class ReplicatedDatabase {

    private static final Namespace NAMESPACE = Surroundings.NAMESPACE;

    private static final String PRIMARY = """
        initdb --no-sync --username=postgres
        echo 'hostssl all,replication all all scram-sha-256' >>$PGDATA/pg_hba.conf
        {
            echo "CREATE USER standby REPLICATION PASSWORD '$PGPASSWORD'"
            for name in rensa_wallet rensa_explorer; do
                echo "CREATE USER $name PASSWORD '$PGPASSWORD'"
                echo "CREATE DATABASE $name OWNER $name"
            done
        } | postgres --single postgres
        """;

    private static final String STANDBY = """
        until pg_basebackup --pgdata=$PGDATA --write-recovery-conf --checkpoint=fast --no-sync --dbname='
            host=database.surroundings user=standby sslmode=verify-full sslrootcert=/files/ca.crt connect_timeout=5'
        do sleep 1; done
        """;

    /** Open connections get no answer and are not closed, which is the hardest failure for a pool. New ones are refused. */
    private static final String FREEZE = """
        ask() { psql --host=/tmp --no-align --tuples-only --command "$1"; }
        echo 'local all all trust' >/data/postgresql/pg_hba.conf
        ask 'SELECT pg_reload_conf()'
        for process in $(ask 'SELECT pid FROM pg_stat_activity WHERE client_addr IS NOT NULL'); do
            kill -STOP $process || true
        done
        """;

    private final RehearsalFolder folder;
    private final Surroundings surroundings;

    ReplicatedDatabase(RehearsalFolder folder) {
        this.folder = folder;
        this.surroundings = new Surroundings(folder);
    }

    void prepare() {
        PrivateAuthority authority = new PrivateAuthority(folder);
        authority.issue("database", "DNS:database.surroundings");
        folder.write("database/password", folder.password());
        authority.createSecret(NAMESPACE, "database");
        NAMESPACE.apply("""
            apiVersion: v1
            kind: Service
            metadata: {name: database}
            spec: {selector: {role: primary}, ports: [{port: 5432}]}
            """);
    }

    /** Starts both servers with empty databases. */
    void start() {
        startServer("primary", MACHINES.primary(), PRIMARY);
        addStandby(MACHINES.standby());
    }

    /** Freezes the primary and promotes the standby. The old primary goes only after the clients have recovered. */
    void failOver(Runnable awaitClients) {
        String primary = pod("primary");
        String standby = pod("standby");
        String machine = NAMESPACE.field("pod/" + primary, ".spec.nodeName");
        NAMESPACE.kubectl("exec", primary, "--", "bash", "-ec", FREEZE);
        NAMESPACE.kubectl("label", "pod", primary, "role=frozen", "--overwrite");
        try {
            // Commits would wait for a standby that does not exist yet.
            ask(
                    standby,
                    "t",
                    "ALTER SYSTEM RESET synchronous_standby_names",
                    "SELECT pg_reload_conf() AND pg_promote()");
            NAMESPACE.kubectl("label", "pod", standby, "role=primary", "--overwrite");
            addStandby(machine);
            awaitClients.run();
        } finally {
            NAMESPACE.kubectl("delete", "pod", primary);
        }
    }

    void destroy() {
        NAMESPACE.kubectl("delete", "pods", "--selector=role in (primary,standby)", "--force");
    }

    void awaitSynchronousStandby() {
        ask(pod("primary"), "sync", "SELECT sync_state FROM pg_stat_replication");
    }

    /** Waits until both services are connected, and all their connections use TLS. */
    void awaitEncryptedClients() {
        ask(pod("primary"), "2|t", """
            SELECT count(DISTINCT usename), bool_and(ssl) FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)
            WHERE usename LIKE 'rensa%'""");
    }

    private void addStandby(String machine) {
        startServer("standby", machine, STANDBY);
        // Requiring it any earlier would hold all commits while it copies the data.
        ask(pod("primary"), "1", "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'");
        ask(pod("primary"), "t", "ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()");
        awaitSynchronousStandby();
    }

    private void startServer(String role, String machine, String creation) {
        String script = """
            export PGDATA=/data/postgresql PGPASSWORD=$(cat /files/password)
            if [ ! -e $PGDATA ]; then
            %s
            fi
            exec postgres -h '*' -k /tmp -c ssl=on -c ssl_cert_file=/files/tls.crt -c ssl_key_file=/files/tls.key
            """.formatted(creation);
        String name = "database-" + UUID.randomUUID().toString().substring(0, 8);
        Surroundings.startPod(NAMESPACE, name, role, surroundings.spec(machine, "database", script));
    }

    private static String pod(String role) {
        return NAMESPACE.ofPods("role=" + role, ".metadata.name").getFirst();
    }

    /** Repeats the statements until they give this answer. */
    private static void ask(String pod, String expected, String... statements) {
        RensaScript.Outcome[] last = new RensaScript.Outcome[1];
        Await.until(
                pod + " answers " + expected,
                Duration.ofMinutes(4),
                Duration.ofSeconds(2),
                () -> last[0].output(),
                () -> {
                    last[0] = NAMESPACE.tryKubectl(
                            "exec",
                            pod,
                            "--",
                            "bash",
                            "-c",
                            "psql --host=/tmp --quiet --no-align --tuples-only <<<\"$0\"",
                            String.join(";\n", statements));
                    return last[0].output().strip().equals(expected);
                });
    }
}
