package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's work on the release, from packaged charts, as docs/kubernetes.md describes it. */
final class ProductionRelease {

    static final Namespace NAMESPACE = new Namespace("rensa");
    static final Installation NETWORK = new Installation(NAMESPACE);
    static final int VALIDATORS = 4;

    /** The validators, two wallets and an explorer. */
    static final int PODS = VALIDATORS + 3;

    static final long SUPPLY = 1_000_000;

    private static final List<String> SERVICES = List.of("node", "wallet", "explorer");
    private static final String NEXT_TAG = "rehearsal";
    private static final String TLS =
            "--set=wallet.tls.existingSecret=wallet-tls,explorer.tls.existingSecret=explorer-tls";
    private static final String WALLET_BACKUP = "--set=wallet.backup.existingClaim=wallet-backup,"
            + "wallet.backup.existingSecret=operator,wallet.backup.key=password,wallet.backup.schedule=*/2 * * * *";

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

    String adminKey() {
        return folder.read("network/secrets.yaml").replaceAll("(?s).*?\\sadmin-key: \"(\\w+)\".*", "$1");
    }

    /** Founds the network with the last release. */
    void installReleased(Path checkout) throws IOException {
        GeneratedFiles.by(checkout, files.folder(), "genesis", "--name=points", "--supply=" + SUPPLY, "--heartbeat=10");
        writeValues();
        for (String service : List.of("wallet", "explorer")) {
            authority.issue(service + "-tls", "DNS:rensa-%s.rensa.svc.cluster.local".formatted(service));
        }
        authority.issue("peers-tls", "DNS:rensa-peers");
        authority.issue("node-tls", "DNS:*.rensa-peers.rensa.svc,DNS:rensa-node.rensa.svc");
        folder.write("operator/password", folder.password());
        folder.write("operator/admin-key", adminKey());
        folder.write("operator/ca.crt", folder.read("peers-tls/ca.crt"));
        NAMESPACE.createRestricted();
        applyOwnObjects();
        for (String claim : List.of("backup", "wallet-backup")) {
            NAMESPACE.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(claim));
        }
        // The first pod decides on which machine the volume is.
        runJob("prepare-backup", "true");
        Path tls = folder.write("released-values.yaml", RehearsalFolder.template("released-values.yaml", Map.of()));
        install("released", checkout.getFileName().toString(), "--values=" + tls);
    }

    /** Uses nothing that the last release lacks, so that a rollback needs no pause. */
    void upgradeAsItIs() {
        install("next", NEXT_TAG, TLS);
    }

    void upgrade(String... more) {
        Stream<String> tls = Stream.of(TLS + ",node.apiTls.existingSecret=node-tls", WALLET_BACKUP);
        install("next", NEXT_TAG, Stream.concat(tls, Stream.of(more)).toArray(String[]::new));
    }

    void rollBack(Path checkout) {
        NAMESPACE.helm("rollback", "rensa", "--wait", "--timeout=12m");
        awaitImages(checkout.getFileName().toString());
    }

    void awaitScheduledBackups(Instant after) {
        for (String schedule : List.of("cronjob/rensa-backup", "cronjob/rensa-wallet-backup")) {
            NETWORK.await(
                    schedule + " has succeeded", () -> lastSuccess(schedule).isAfter(after));
        }
    }

    /** Returns the end of the wallet's last backup. */
    Instant suspendWalletBackup() {
        String schedule = "cronjob/rensa-wallet-backup";
        NAMESPACE.kubectl("patch", schedule, "--patch={\"spec\":{\"suspend\":true}}");
        NETWORK.await(
                "no backup of the wallet runs",
                () -> NAMESPACE.field(schedule, ".status.active").isEmpty());
        return lastSuccess(schedule);
    }

    /** Waits for a scheduled backup of the chain that begins after this call. */
    void awaitNewChainBackup() {
        String schedule = "cronjob/rensa-backup";
        Instant now = Instant.now();
        NETWORK.await(schedule + " has begun and succeeded", () -> {
            Instant begin = Instant.parse(NAMESPACE.field(schedule, ".status.lastScheduleTime"));
            return begin.isAfter(now) && lastSuccess(schedule).isAfter(begin);
        });
    }

    /** Only the claims with the backups stay. */
    void destroy() {
        NAMESPACE.kubectl("delete", "all,secret,configmap,networkpolicy,pdb,serviceaccount", "--all", "--force");
        NAMESPACE.kubectl("delete", "pvc", "--selector=app.kubernetes.io/instance=rensa");
        assertThat(NAMESPACE.kubectl("get", "pvc", "--output=name"))
                .isEqualTo("persistentvolumeclaim/backup\npersistentvolumeclaim/wallet-backup");
    }

    /** Returns the argument for helm that every later upgrade needs. */
    String restoreChain() {
        String oneWallet = "--set=wallet.replicas=1";
        applyOwnObjects();
        upgrade(oneWallet);
        NAMESPACE.kubectl(
                "delete", "statefulset,pvc", "--selector=app.kubernetes.io/instance=rensa," + Installation.NODES);
        String trustedBlock = NETWORK.restoreFirstNode();
        upgrade(oneWallet, trustedBlock);
        return trustedBlock;
    }

    /** Afterwards one replica runs. */
    void restoreWallet(String trustedBlock) {
        upgrade("--set=wallet.replicas=0", trustedBlock);
        NETWORK.await(
                "the wallet has stopped",
                () -> NAMESPACE
                        .kubectl("get", "pods", "--selector=app.kubernetes.io/component=wallet", "--output=name")
                        .isEmpty());
        NAMESPACE.apply(NAMESPACE.field("configmap/rensa-wallet-backup", ".data.restore"));
        NETWORK.awaitJob("rensa-wallet-restore");
        upgrade("--set=wallet.replicas=1", trustedBlock);
    }

    private void writeValues() throws IOException {
        JsonNode genesis = new ObjectMapper().readTree(files.read("genesis.json"));
        String validators = genesis.at("/quorum/validators").toString().replaceAll("[\\[\\]]", "");
        NETWORK.await("the proxy has an address", () -> !proxyAddress().isEmpty());
        folder.write(
                "values.yaml",
                RehearsalFolder.template(
                        "values.yaml",
                        Map.of(
                                "validators",
                                validators,
                                "proxy",
                                proxyAddress(),
                                "operator",
                                Surroundings.operatorAddress(),
                                "webhookPort",
                                WebhookReceiver.PORT)));
    }

    /** What the operator keeps outside the cluster. */
    private void applyOwnObjects() {
        files.applySecrets(NAMESPACE);
        List.of("peers-tls", "node-tls", "wallet-tls", "explorer-tls", "operator")
                .forEach(name -> authority.createSecret(NAMESPACE, name));
        for (String component : List.of("wallet", "explorer")) {
            NAMESPACE.apply(RehearsalFolder.template("pods-service.yaml", Map.of("component", component)));
        }
    }

    private void install(String version, String tag, String... more) {
        String digests = SERVICES.stream()
                .map(service -> service + ".image.digest=" + digest(service, tag))
                .collect(Collectors.joining(",", "--set=", ""));
        Stream<String> values =
                Stream.of(files.values(), "--values=" + folder.file("values.yaml"), digests, "--timeout=12m");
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

    private void runJob(String name, String script) {
        NAMESPACE.apply("""
            apiVersion: batch/v1
            kind: Job
            metadata: {name: %s}
            spec:
              backoffLimit: 0
              template:
                spec:
            %s""".formatted(
                        name, surroundings.jobSpec("operator", "backup", script).indent(6)));
        NETWORK.awaitJob(name);
    }

    private static String proxyAddress() {
        return Surroundings.NAMESPACE.field("pod/proxy", ".status.podIP");
    }

    private static Instant lastSuccess(String schedule) {
        String time = NAMESPACE.field(schedule, ".status.lastSuccessfulTime");
        return time.isEmpty() ? Instant.MIN : Instant.parse(time);
    }
}
