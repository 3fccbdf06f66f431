package dev.rensa.network.kubernetes;

import static dev.rensa.network.document.OperatorPage.PRODUCTION;
import static dev.rensa.network.document.OperatorPage.RESTORE;
import static dev.rensa.network.document.OperatorPage.UPGRADES;
import static dev.rensa.network.kubernetes.Surroundings.MACHINES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's work on the release, from packaged charts, with the commands and values of the production guide. */
final class ProductionRelease {

    static final Namespace NAMESPACE = new Namespace("rensa");
    static final Installation NETWORK = new Installation(NAMESPACE);
    static final int VALIDATORS = 4;

    /** The number of the pod that keeps all blocks. It comes with {@link #upgrade}. */
    static final int FOLLOWER = VALIDATORS;

    static final int NODES = VALIDATORS + 1;

    /** The nodes, two wallets and an explorer. */
    static final int PODS = NODES + 3;

    static final long SUPPLY = 1_000_000;

    private static final List<String> SERVICES = List.of("node", "wallet", "explorer");
    private static final String NEXT_TAG = "rehearsal";
    private static final String OLD_BACKUPS = "released-wallet-backup";
    private static final List<String> SCHEDULES = List.of("cronjob/rensa-backup", "cronjob/rensa-wallet-backup");

    /** A node keeps three intervals. The tills would need a quarter of an hour for those of the usual genesis. */
    private static final int CHECKPOINT_INTERVAL = 50;

    private final RehearsalFolder folder;
    private final PrivateAuthority authority;
    private final Surroundings surroundings;
    private final GeneratedFiles files;

    ProductionRelease(RehearsalFolder folder) {
        this.folder = folder;
        this.authority = new PrivateAuthority(folder);
        this.surroundings = new Surroundings(folder);
        this.files = new GeneratedFiles(folder.file("network"));
    }

    /** The packaged chart of the {@code released} or the {@code next} version. */
    static Path chart(RehearsalFolder folder, String version) {
        try (Stream<Path> charts = Files.list(folder.file(version))) {
            return charts.findFirst().orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String machineOf(int node) {
        return NAMESPACE.field("pod/rensa-node-" + node, ".spec.nodeName");
    }

    GeneratedFiles files() {
        return files;
    }

    String adminKey() {
        return folder.read("network/secrets.yaml").replaceAll("(?s).*?\\sadmin-key: \"(\\w+)\".*", "$1");
    }

    /** Founds the network with the last release. Its protocol version is not the newest, so that it can switch. */
    void installReleased(Path checkout) throws IOException {
        GeneratedFiles.by(
                checkout,
                files.folder(),
                "genesis",
                "--name=points",
                "--supply=" + SUPPLY,
                "--heartbeat=10",
                "--rules=" + (PruningNodes.RULES - 1));
        shortenCheckpointInterval();
        PRODUCTION.run(folder.path(), "validator-key");
        PRODUCTION.run(folder.path(), "allowedKeys");
        writeValues();
        writeSecrets();
        authority.issue("explorer-tls", "DNS:rensa-explorer.rensa.svc.cluster.local");
        authority.issue("peers-tls", "DNS:rensa-peers");
        folder.write("operator/password", folder.password());
        folder.write("operator/admin-key", adminKey());
        folder.write("operator/ca.crt", folder.read("peers-tls/ca.crt"));
        NAMESPACE.createRestricted();
        applyOwnObjects();
        // None of these volumes is on the machine that fails.
        createClaim("ledger-backup", "{}", Surroundings.MACHINE);
        createClaim("wallet-backup", "{}", MACHINES.primary());
        createClaim("data-rensa-node-" + FOLLOWER, "{app.kubernetes.io/instance: rensa}", Surroundings.MACHINE);
        createClaim(OLD_BACKUPS, "{app.kubernetes.io/instance: rensa}", MACHINES.primary());
        runReleased(checkout);
    }

    /** Installs the last release's chart. Only the rehearsal starts backups of its wallet. */
    private void runReleased(Path checkout, String... more) {
        Stream<String> backups = Stream.of(
                "--set=wallet.backup.existingSecret=wallet-passwords,wallet.backup.existingClaim=" + OLD_BACKUPS,
                "--set=wallet.backup.schedule=@yearly");
        install(
                "released",
                checkout.getFileName().toString(),
                Stream.concat(backups, Stream.of(more)).toArray(String[]::new));
    }

    /** Follows "Roll back" in docs/operate/upgrades.md. */
    void rollBack(Path checkout) {
        runReleased(checkout, "--values=" + folder.write("rollback.yaml", UPGRADES.block("ignore-future-migrations")));
    }

    /** Uses nothing that the last release's nodes lack, and leaves its wallet's backups alone. */
    void upgradeAsItIs() {
        install("next", NEXT_TAG, "--set=allowUnsafe.noWalletBackup=true");
    }

    /** Installs the guide's values. The later files adapt them to this cluster. */
    void upgrade(String... more) {
        Stream<String> added = Stream.of(
                        folder.write("production.yaml", PRODUCTION.block("keepAll")),
                        folder.file("values.yaml"),
                        folder.write("next-values.yaml", RehearsalFolder.template("next-values.yaml", Map.of())))
                .map(file -> "--values=" + file);
        install("next", NEXT_TAG, Stream.concat(added, Stream.of(more)).toArray(String[]::new));
    }

    void awaitScheduledBackups(Instant after) {
        for (String schedule : SCHEDULES) {
            NETWORK.await(
                    schedule + " has succeeded", () -> lastSuccess(schedule).isAfter(after));
        }
    }

    /** Afterwards the rehearsal decides which backup is the newer one. */
    void suspendBackups() {
        for (String schedule : SCHEDULES) {
            NAMESPACE.kubectl("patch", schedule, "--patch={\"spec\":{\"suspend\":true}}");
        }
        NETWORK.await(
                "no backup runs",
                () -> SCHEDULES.stream()
                        .allMatch(schedule ->
                                NAMESPACE.field(schedule, ".status.active").isEmpty()));
    }

    void backUpWallet() {
        NAMESPACE.kubectl("create", "job", "last-of-the-wallet", "--from=cronjob/rensa-wallet-backup");
        NETWORK.awaitJob("last-of-the-wallet");
    }

    /** Only the claims with the backups stay. */
    void destroy() {
        NAMESPACE.kubectl("delete", "all,secret,configmap,networkpolicy,pdb,serviceaccount", "--all", "--force");
        NAMESPACE.kubectl("delete", "pvc", "--selector=app.kubernetes.io/instance=rensa");
        assertThat(NAMESPACE.kubectl("get", "pvc", "--output=name"))
                .isEqualTo("persistentvolumeclaim/ledger-backup\npersistentvolumeclaim/wallet-backup");
    }

    /** Installs the release with no pod, and fills its volumes and the wallet's database. Returns the restore's log. */
    String restore() {
        applyOwnObjects();
        upgrade("--set=node.stopped=true,wallet.replicas=0,explorer.enabled=false");
        String log = RESTORE.run(folder.path(), "job restore");
        RESTORE.run(folder.path(), "job import-" + FOLLOWER);
        RESTORE.run(folder.path(), "job wallet-restore");
        return log;
    }

    /** The command of the last release has no option for it. The network's hash changes, so it is not pinned. */
    private void shortenCheckpointInterval() {
        for (String file : List.of("network/genesis.json", "network/values.yaml")) {
            String text = folder.read(file)
                    .replaceFirst("(\"checkpointInterval\" *: *)\\d+", "$1" + CHECKPOINT_INTERVAL)
                    .replaceFirst(" *networkHash: .*\n", "");
            folder.write(file, text + "\n");
        }
    }

    /** The surroundings already have an authority and a database password, which replace those of the guide. */
    private void writeSecrets() throws IOException {
        PRODUCTION.run(folder.path(), "/CN=rensa-ca");
        folder.write("secrets/ca.key", folder.read("authority/tls.key") + "\n");
        for (String copy : List.of("secrets/ca.crt", "secrets/wallet-tls/ca.crt")) {
            folder.write(copy, folder.read("authority/tls.crt") + "\n");
        }
        Files.copy(authority.trustStore(), folder.file("secrets/wallet-tls/trust.p12"));
        PRODUCTION.run(folder.path(), "/CN=rensa-node");
        PRODUCTION.run(folder.path(), "openssl rand");
        folder.write("secrets/wallet-passwords/password", folder.password());
        PRODUCTION.run(folder.path(), "create secret");
    }

    private void writeValues() {
        NETWORK.await("the proxy has an address", () -> !proxyAddress().isEmpty());
        folder.write(
                "values.yaml",
                RehearsalFolder.template(
                        "values.yaml",
                        Map.of(
                                "proxy",
                                proxyAddress(),
                                "operator",
                                Surroundings.operatorAddress(),
                                "machines",
                                String.join(", ", MACHINES.names()),
                                "walletMachines",
                                MACHINES.primary() + ", " + MACHINES.failing(),
                                "explorerMachine",
                                MACHINES.standby(),
                                "webhookPort",
                                WebhookReceiver.PORT)));
    }

    /** What the operator keeps outside the cluster. */
    private void applyOwnObjects() {
        RESTORE.run(folder.path(), "kubectl apply");
        List.of("peers-tls", "explorer-tls", "operator").forEach(name -> authority.createSecret(NAMESPACE, name));
        for (String component : List.of("wallet", "explorer")) {
            NAMESPACE.apply(RehearsalFolder.template("pods-service.yaml", Map.of("component", component)));
        }
    }

    private void install(String version, String tag, String... more) {
        String digests = SERVICES.stream()
                .map(service -> service + ".image.digest=" + digest(service, tag))
                .collect(Collectors.joining(",", "--set=", ""));
        Stream<String> values = Stream.of(
                files.ownValues(),
                "--values=" + folder.file("network/peers.json"),
                "--values=" + folder.file("values.yaml"),
                digests,
                "--timeout=12m");
        NETWORK.install(
                chart(folder, version),
                tag,
                Stream.concat(values, Stream.of(more)).toArray(String[]::new));
        awaitImages(tag);
    }

    private void awaitImages(String tag) {
        List<String> images = SERVICES.stream()
                .map(service -> "rensa/" + service + "@" + digest(service, tag))
                .toList();
        NETWORK.await(
                "all pods run " + images,
                () -> images.containsAll(NAMESPACE.ofPods(Installation.PODS, ".spec.containers[0].image")));
    }

    private String digest(String service, String tag) {
        return folder.digest("rensa/" + service + ":" + tag + " ");
    }

    /** The first pod decides on which machine a volume is. */
    private void createClaim(String name, String labels, String machine) {
        NAMESPACE.apply("""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %s, labels: %s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: prepare-%s}
            spec:
              backoffLimit: 0
              template:
                spec:
            %s""".formatted(
                        name,
                        labels,
                        name,
                        surroundings.jobSpec(machine, "operator", name, "true").indent(6)));
        NETWORK.awaitJob("prepare-" + name);
    }

    private static String proxyAddress() {
        return Surroundings.NAMESPACE.field("pod/proxy", ".status.podIP");
    }

    private static Instant lastSuccess(String schedule) {
        String time = NAMESPACE.field(schedule, ".status.lastSuccessfulTime");
        return time.isEmpty() ? Instant.MIN : Instant.parse(time);
    }
}
