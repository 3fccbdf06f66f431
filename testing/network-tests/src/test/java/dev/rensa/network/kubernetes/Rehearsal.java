package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.Installation.POWER;
import static dev.rensa.network.kubernetes.ProductionRelease.NAMESPACE;
import static dev.rensa.network.kubernetes.ProductionRelease.NETWORK;
import static dev.rensa.network.kubernetes.ProductionRelease.PODS;
import static dev.rensa.network.kubernetes.Surroundings.MACHINES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.RestoreDesk;
import dev.rensa.client.http.HttpCall;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.function.Executable;

/** The steps of {@code .ci/rehearsal}. The arguments name single steps; without any, all run. */
public final class Rehearsal {

    private static final Set<String> POWER_STEPS = Set.of("power-cut", "power-back");

    private static final String POD_DOWN = "RensaPodDown";
    private static final String GONE = "RensaNetworkGone";
    private static final String DIVERGED = "RensaWalletDiverged";

    /** The steps keep some validator away for about its ten minutes, so this alert may fire or not. */
    private static final String VALIDATOR_ABSENT = "RensaValidatorAbsent";

    /** A restored wallet waits for its confirmation until all pods are ready. That can take over two minutes. */
    private static final String UNCONFIRMED = "RensaWalletRefusesPayments";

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
                new Step("cards", Kind.SELLING, () -> business.handOutCards()),
                new Step("upgrade", Kind.SELLING, this::backUpAndUpgrade),
                new Step("rollback", Kind.SELLING, () -> release.rollBack(released)),
                new Step("upgrade-again", Kind.SELLING, this::upgradeAgain),
                new Step("switch", Kind.SELLING, () -> PruningNodes.switchRules(release.files())),
                new Step(
                        "checklist",
                        Kind.SELLING,
                        () -> new ProductionChecks(folder, release, business, proxy).runAll(report)),
                new Step("pruning", Kind.SELLING, PruningNodes::awaitPruning),
                new Step("lost-volume", Kind.SELLING, PruningNodes::loseVolume),
                new Step("power-cut", Kind.SELLING, this::cutPower),
                new Step("failover", Kind.SELLING, () -> database.failOver(business::awaitSales)),
                new Step("power-back", Kind.SELLING, this::restorePower, Set.of(POD_DOWN)),
                new Step("audit", Kind.AUDIT, this::auditAfterFaults),
                new Step("restore", Kind.SELLING, this::loseEverythingAndRestore, Set.of(GONE, DIVERGED)),
                new Step("final-audit", Kind.AUDIT, () -> audit("final-audit"), Set.of(DIVERGED)));
    }

    private boolean run(List<String> names) throws IOException {
        List<String> known = steps().stream().map(Step::name).toList();
        if (!known.containsAll(names)) {
            System.out.println("The steps are: " + String.join(", ", known));
            return false;
        }
        boolean wantsPowerCut = names.isEmpty() || names.stream().anyMatch(POWER_STEPS::contains);
        if (wantsPowerCut && !Surroundings.CUTS_POWER && Boolean.getBoolean("rehearsal.strict")) {
            System.out.println("The power cut needs four machines and RENSA_CLUSTER_POWER.");
            return false;
        }
        for (Step step : steps()) {
            if (!names.isEmpty() && !names.contains(step.name())) {
                continue;
            }
            if (POWER_STEPS.contains(step.name()) && !Surroundings.CUTS_POWER) {
                report.note("The step %s did not run. It needs four machines and RENSA_CLUSTER_POWER."
                        .formatted(step.name()));
                continue;
            }
            run(step);
            if (step.kind() == Kind.SETUP && report.hasFailed(step.name())) {
                break;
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
                assertThat(fired.stream().filter(alert -> !isOptional(alert, step)))
                        .as("the alerts that fired")
                        .containsExactlyInAnyOrderElementsOf(step.alerts());
            });
        }
        report.addStep(
                name, start, sells && business != null ? business.tills() : List.of(), step.alerts(), fired, pending);
    }

    private static boolean isOptional(String alert, Step step) {
        return alert.equals(VALIDATOR_ABSENT)
                || (alert.equals(UNCONFIRMED) && step.name().equals("restore"));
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
        // The follower comes later.
        alerts.awaitPods(PODS - 1);
    }

    private void open() throws IOException, GeneralSecurityException, InterruptedException {
        business().found();
        business.openTills();
        business.awaitSales();
    }

    private void backUpAndUpgrade() {
        release.backUpWallet();
        release.upgradeAsItIs();
    }

    private void repeatSales(Instant since) throws IOException, InterruptedException {
        int repeated = business.tills().stream()
                .mapToInt(till -> till.repeatSince(since))
                .sum();
        report.note("After the restore the tills repeated %d later sales with their old keys.".formatted(repeated));
        business.openTills();
    }

    private void upgradeAgain() {
        release.upgradeAsItIs();
        business.awaitSales();
        release.upgrade();
    }

    /** False also if the wallet does not answer. */
    private boolean hasDiverged() {
        return !proxy.get("/wallet/status", release.adminKey())
                .at("/reconciliation/lastDivergence/atMillis")
                .asText()
                .isEmpty();
    }

    private void auditAfterFaults() {
        audit("audit");
        assertThat(hasDiverged()).as("the wallet has diverged").isFalse();
    }

    private void cutPower() {
        assertThat(NAMESPACE.kubectl(
                        "get", "pods", "--field-selector=spec.nodeName=" + MACHINES.failing(), "--output=name"))
                .contains("rensa-node-", "rensa-wallet-");
        Namespace.run(POWER, "off", MACHINES.failing());
        NETWORK.await(
                "Kubernetes has noticed the loss", () -> NETWORK.readiness().contains("False"));
    }

    private void restorePower() {
        try {
            alerts.awaitFiring(POD_DOWN);
        } finally {
            Namespace.run(POWER, "on", MACHINES.failing());
        }
        NETWORK.awaitReadyPods(PODS);
        alerts.awaitEnd(POD_DOWN);
        ProductionChecks.awaitProposals();
    }

    /** The wallet's backup is newer than the chain's, and the tills have sales that are in neither. */
    private void loseEverythingAndRestore() throws IOException, InterruptedException {
        release.suspendBackups();
        NETWORK.backUp("last-of-the-chain");
        Instant chainSaved = Instant.now();
        business.awaitSales();
        Instant walletSaved = Instant.now();
        release.backUpWallet();
        business.awaitSales();
        business.closeTills();
        database.destroy();
        release.destroy();
        database.start();
        String log = release.restore();
        report.check("restore", () -> assertThat(log).contains("Beginning with the state"));
        report.check("restore", () -> alerts.awaitFiring(GONE));
        String trustedBlock = Installation.trustedBlockIn(log);
        release.upgrade("--set=wallet.replicas=1", trustedBlock);
        Instant started = Instant.now();
        RestoreDesk desk = business.admin().restores();
        assertThat(desk.review().isOpen())
                .as("the wallet asks for a confirmation")
                .isTrue();
        desk.confirm(desk.review());
        report.check("restore", () -> awaitLostSales(chainSaved, walletSaved));
        repeatSales(walletSaved);
        release.upgrade(trustedBlock);
        business.awaitSales();
        release.awaitScheduledBackups(started);
        ProductionChecks.awaitProposals();
        alerts.awaitDivergenceAfter(walletSaved);
        alerts.awaitFiring(DIVERGED);
    }

    /** The tills are closed, so only the wallet can pay again what the chain's backup lacks. */
    private void awaitLostSales(Instant chainSaved, Instant walletSaved) {
        List<Sale> lost = business.tills().stream()
                .flatMap(till -> till.entries().stream())
                .filter(entry -> entry.paid()
                        && entry.began().isAfter(chainSaved)
                        && entry.ended().isBefore(walletSaved))
                .flatMap(entry -> entry.visit().sales().stream())
                .toList();
        NETWORK.await("the wallet has noticed that the chain went back", this::hasDiverged);
        business.admin().connection().json(HttpCall.of("POST", "restore", "release"));
        NETWORK.await(
                "the wallet has paid its lost transfers again",
                () -> business.admin().status().openPayments() == 0 && Auditor.isOnceInLedger(lost));
        report.note("The wallet paid %d operations again that only its backup had.".formatted(lost.size()));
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
        assertThat(auditor.kinds()).contains("issue", "redeem", "refund", "revoke");
        auditor.verifyReceipts(folder);
        report.note(
                step
                        + ": the balances agree in wallet, explorer and all nodes, and the first and the last receipt verify offline.");
    }
}
