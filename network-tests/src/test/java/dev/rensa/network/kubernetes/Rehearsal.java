package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.Installation.POWER;
import static dev.rensa.network.kubernetes.ProductionRelease.NAMESPACE;
import static dev.rensa.network.kubernetes.ProductionRelease.NETWORK;
import static dev.rensa.network.kubernetes.ProductionRelease.PODS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.http.HttpCall;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.function.Executable;

/** The steps of {@code .ci/rehearsal}. The arguments name single steps; without any, all run. */
public final class Rehearsal {

    /** It has a validator and one of the wallets. */
    private static final String FAILING_MACHINE = "machine-4";

    private static final String POD_DOWN = "RensaPodDown";
    private static final String GONE = "RensaNetworkGone";
    private static final String DIVERGED = "RensaWalletDiverged";

    /** The steps keep some validator away for about its ten minutes, so this alert may fire or not. */
    private static final String VALIDATOR_ABSENT = "RensaValidatorAbsent";

    private enum Kind {
        /** The later steps need it. */
        SETUP,
        /** The tills sell meanwhile, and each must succeed afterwards. */
        SELLING,
        /** The tills are closed. */
        AUDIT
    }

    private record Step(String name, Kind kind, Executable action, Set<String> alerts) {
        Step(String name, Kind kind, Executable action) {
            this(name, kind, action, Set.of());
        }
    }

    private final RehearsalFolder folder = new RehearsalFolder(Path.of(System.getProperty("rehearsal.folder")));
    private final Path released = Path.of(System.getProperty("rehearsal.released"));
    private final RehearsalReport report = new RehearsalReport();
    private final ProductionRelease release = new ProductionRelease(folder);
    private final ReplicatedDatabase database = new ReplicatedDatabase(folder);
    private final PublicProxy proxy;
    private final AlertWatch alerts;
    private PointsBusiness business;

    private Rehearsal() throws IOException, GeneralSecurityException {
        if (!folder.has("authority")) {
            new PrivateAuthority(folder).create();
        }
        proxy = new PublicProxy(folder, HttpClient.Version.HTTP_1_1);
        alerts = new AlertWatch(proxy);
    }

    public static void main(String[] names) throws IOException, GeneralSecurityException {
        System.exit(new Rehearsal().run(List.of(names)) ? 0 : 1);
    }

    /** The database fails over while the machine is off, because the alert for that machine takes five minutes. */
    private List<Step> steps() {
        return List.of(
                new Step("surroundings", Kind.SETUP, this::startSurroundings),
                new Step("install", Kind.SETUP, this::install),
                new Step("open", Kind.SETUP, this::open),
                new Step("upgrade", Kind.SELLING, release::upgradeAsItIs),
                new Step("rollback", Kind.SELLING, () -> release.rollBack(released)),
                new Step("upgrade-again", Kind.SELLING, release::upgrade),
                new Step(
                        "checklist",
                        Kind.SELLING,
                        () -> new ProductionChecks(folder, release, business, proxy).runAll(report)),
                new Step("lost-volume", Kind.SELLING, this::loseVolume),
                new Step("power-cut", Kind.SELLING, this::cutPower),
                new Step("failover", Kind.SELLING, () -> database.failOver(business::awaitSales)),
                new Step("power-back", Kind.SELLING, this::restorePower, Set.of(POD_DOWN)),
                new Step("audit", Kind.AUDIT, () -> audit("audit")),
                new Step("restore", Kind.SELLING, this::loseEverythingAndRestore, Set.of(GONE, DIVERGED)),
                new Step("final-audit", Kind.AUDIT, () -> audit("final-audit"), Set.of(DIVERGED)));
    }

    private boolean run(List<String> names) throws IOException {
        List<String> known = steps().stream().map(Step::name).toList();
        if (!known.containsAll(names)) {
            System.out.println("The steps are: " + String.join(", ", known));
            return false;
        }
        for (Step step : steps()) {
            if (names.isEmpty() || names.contains(step.name())) {
                run(step);
                if (step.kind() == Kind.SETUP && report.hasFailed(step.name())) {
                    break;
                }
            }
        }
        if (business != null) {
            report.check("close", business::closeTills);
        }
        String text = report.markdown();
        System.out.println("\n" + text + "\nThe report is in " + folder.write("report.md", text));
        return report.hasPassed();
    }

    private void run(Step step) {
        String name = step.name();
        System.out.println("Step " + name + " …");
        boolean sells = step.kind() == Kind.SELLING;
        if (step.kind() != Kind.SETUP) {
            report.check(name, () -> business().openTills());
        }
        Instant start = Instant.now();
        report.check(name, step.action());
        Set<String> fired = new TreeSet<>();
        Set<String> pending = new TreeSet<>();
        if (sells) {
            report.check(name, () -> assertSalesGoOn(start));
        }
        if (step.kind() != Kind.SETUP) {
            report.check(name, () -> {
                fired.addAll(alerts.since(start, "firing"));
                pending.addAll(alerts.since(start, "pending"));
                assertThat(fired.stream().filter(alert -> !alert.equals(VALIDATOR_ABSENT)))
                        .as("the alerts that fired")
                        .containsExactlyInAnyOrderElementsOf(step.alerts());
            });
        }
        report.addStep(
                name, start, sells && business != null ? business.tills() : List.of(), step.alerts(), fired, pending);
    }

    private void assertSalesGoOn(Instant start) {
        business.awaitSales();
        assertThat(business.tills().stream().flatMap(till -> till.troubles().stream()))
                .as("sales that were refused or ended unpaid")
                .noneMatch(trouble -> trouble.endsSale() && trouble.time().isAfter(start));
    }

    private PointsBusiness business() throws IOException, GeneralSecurityException {
        if (business == null) {
            business = new PointsBusiness(folder, release.adminKey());
        }
        return business;
    }

    private void startSurroundings() throws IOException {
        new Surroundings(folder).start();
        database.prepare();
        database.start();
        new Installation(Surroundings.NAMESPACE)
                .await(
                        "the identity provider gives a token",
                        () -> !proxy.token("till").isEmpty());
    }

    private void install() throws IOException {
        release.installReleased(released);
        alerts.awaitPods(PODS);
    }

    private void open() throws IOException, GeneralSecurityException, InterruptedException {
        business().found();
        business.openTills();
        business.awaitSales();
    }

    private void loseVolume() {
        String before = NAMESPACE.field("pvc/data-rensa-node-1", ".metadata.uid");
        NETWORK.deleteVolume(1);
        NETWORK.awaitReadyPods(PODS);
        assertThat(NAMESPACE.field("pvc/data-rensa-node-1", ".metadata.uid")).isNotEqualTo(before);
        // The counts of proposals cover 100 blocks.
        long height = NETWORK.askNode(0, "/status").required("height").asLong();
        NETWORK.await(
                "100 more blocks are final",
                () -> NETWORK.askNode(1, "/status").path("height").asLong() > height + 100);
        ProductionChecks.awaitProposals();
    }

    private void cutPower() {
        assertThat(NAMESPACE.kubectl(
                        "get", "pods", "--field-selector=spec.nodeName=" + FAILING_MACHINE, "--output=name"))
                .contains("rensa-node-", "rensa-wallet-");
        Namespace.run(POWER, "off", FAILING_MACHINE);
        NETWORK.await(
                "Kubernetes has noticed the loss", () -> NETWORK.readiness().contains("False"));
    }

    private void restorePower() {
        try {
            alerts.awaitFiring(POD_DOWN);
        } finally {
            Namespace.run(POWER, "on", FAILING_MACHINE);
        }
        NETWORK.awaitReadyPods(PODS);
        alerts.awaitEnd(POD_DOWN);
        ProductionChecks.awaitProposals();
    }

    private void loseEverythingAndRestore() {
        // The wallet's backup is the older one, so that the restored chain has sales that the database lacks.
        Instant backups = release.suspendWalletBackup();
        business.awaitSales();
        release.awaitNewChainBackup();
        business.awaitSales();
        database.destroy();
        release.destroy();
        // A backup has the state of its start, which is earlier than the time that Kubernetes records.
        int repeated = business.tills().stream()
                .mapToInt(till -> till.repeatSince(backups.minus(Duration.ofMinutes(2))))
                .sum();
        report.note("After the restore the tills repeated %d sales with their old keys.".formatted(repeated));
        database.start();
        alerts.awaitFiring(GONE);
        String trustedBlock = release.restoreChain();
        release.restoreWallet(trustedBlock);
        long height = NETWORK.askNode(0, "/status").required("height").asLong();
        NETWORK.await(
                "the wallet has read the chain",
                () -> business.admin().status().followedHeight().orElse(-1) >= height);
        business.admin().connection().json(HttpCall.of("POST", "restore", "release"));
        release.upgrade(trustedBlock);
        business.awaitSales();
        NETWORK.backUp("after-the-restore");
        ProductionChecks.awaitProposals();
        alerts.awaitFiring(DIVERGED);
    }

    private void audit(String step) {
        business.closeTills();
        Auditor auditor = new Auditor(business, proxy);
        List<Auditor.Comparison> comparisons = new ArrayList<>(auditor.compareSales());
        report.check(step, () -> comparisons.add(auditor.compareWebhooks()));
        comparisons.forEach(comparison -> report.addAudit(step, comparison));
        assertThat(comparisons.stream()
                        .filter(comparison -> !comparison.agrees())
                        .map(Auditor.Comparison::source))
                .as("the sources that differ from the tills' records")
                .isEmpty();
        assertThat(auditor.wrongBalances()).isEmpty();
        auditor.verifyReceipt(folder);
        report.note(
                step
                        + ": the balances agree in wallet, explorer and all validators, and the last receipt verifies offline.");
    }
}
