package dev.rensa.wallet;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import dev.rensa.fixture.PackageRules;
import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.asset.LinePacker;
import dev.rensa.wallet.asset.OperationPlanner;
import dev.rensa.wallet.asset.PlanningState;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.payment.Deadlines;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.shop.lostkey.LostKeyRecoveries;
import dev.rensa.wallet.shop.sale.Sales;
import dev.rensa.wallet.shop.sale.TillRefunds;
import dev.rensa.wallet.store.conversion.OldTables;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.fate.Fate;
import dev.rensa.wallet.transfer.fate.Verdict;
import dev.rensa.wallet.transfer.writer.Verdicts;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The packages of the wallet and the direction of their dependencies. */
class HouseRulesTest extends PackageRules {

    private static final String API = "dev.rensa.wallet.api.";

    /** Each package and those that it may import. */
    private static final Map<String, Set<String>> PACKAGES = Map.ofEntries(
            Map.entry("problem", Set.of()),
            Map.entry("key", Set.of()),
            Map.entry("access", Set.of("problem")),
            Map.entry("policy", Set.of("problem", "asset", "transfer")),
            Map.entry("sheet", Set.of()),
            Map.entry("asset", Set.of()),
            Map.entry("node", Set.of("asset")),
            Map.entry("received", Set.of("key", "asset")),
            Map.entry("entry", Set.of("key")),
            Map.entry("transfer", Set.of("problem", "entry", "asset", "key", "node", "received")),
            Map.entry("payment", Set.of("problem", "asset", "access", "key", "policy", "node", "received", "transfer")),
            Map.entry("seed", Set.of("problem", "access", "key", "node", "received", "transfer")),
            Map.entry("listing", Set.of("asset", "entry", "key", "received", "transfer")),
            Map.entry("books", Set.of("problem", "asset", "entry", "key", "node", "transfer")),
            Map.entry("joint", Set.of("problem", "access", "asset", "key", "node", "transfer")),
            Map.entry("webhook", Set.of("key", "transfer")),
            Map.entry("backup", Set.of("problem", "key")),
            Map.entry(
                    "store",
                    Set.of(
                            "joint",
                            "problem",
                            "asset",
                            "access",
                            "key",
                            "policy",
                            "received",
                            "transfer",
                            "webhook",
                            "backup",
                            "listing",
                            "books")),
            Map.entry(
                    "api",
                    Set.of(
                            "joint",
                            "problem",
                            "asset",
                            "access",
                            "key",
                            "policy",
                            "sheet",
                            "node",
                            "received",
                            "transfer",
                            "payment",
                            "webhook",
                            "backup",
                            "listing",
                            "seed",
                            "entry",
                            "books")),
            Map.entry(
                    "shop",
                    Set.of(
                            "problem",
                            "asset",
                            "access",
                            "key",
                            "policy",
                            "node",
                            "received",
                            "transfer",
                            "payment",
                            "entry",
                            "listing",
                            "books",
                            "seed",
                            "store",
                            "api")),
            Map.entry("web", Set.of("api", "transfer")),
            Map.entry(
                    "app",
                    Set.of(
                            "joint",
                            "access",
                            "key",
                            "policy",
                            "node",
                            "transfer",
                            "webhook",
                            "backup",
                            "payment",
                            "listing",
                            "books",
                            "seed",
                            "store",
                            "shop",
                            "api")));

    HouseRulesTest() {
        super("dev.rensa.wallet", PACKAGES);
    }

    /** The parts of the API, each after all that it may import. */
    @Test
    void shouldKeepTheSubjectsOfTheApiApart() {
        List<String> parts =
                List.of("common", "caller", "books", "asset", "wallet", "payment", "joint", "event", "admin");
        for (int index = 0; index < parts.size() - 1; index++) {
            noClasses()
                    .that()
                    .resideInAPackage(API + parts.get(index))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            parts.stream().skip(index + 1L).map(API::concat).toArray(String[]::new))
                    .check(ours());
        }
    }

    @Test
    void shouldKeepTheRulesOfTheShopFreeOfSqlAndHttp() {
        noClasses()
                .that()
                .resideInAPackage("..wallet.shop..")
                .and()
                .resideOutsideOfPackages("..shop.api", "..shop.store")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.rensa.wallet..api..", "dev.rensa.wallet..store..")
                .check(ours());
    }

    /** The compiler copies constants, so only the sources show their use. */
    @Test
    void shouldKeepTheKeysOfTheShopOutOfTheCore() throws IOException {
        Pattern shop = Pattern.compile(
                "wallet\\.shop\\.|(startsWith\\(\"|LIKE '|= \")(sale|earn|earnings|refund|recovery|admit) [\"%]");
        var root = Paths.get("src/main/java/dev/rensa/wallet");
        try (var files = Files.walk(root)) {
            assertThat(files.filter(Files::isRegularFile)
                            .filter(file ->
                                    !file.startsWith(root.resolve("shop")) && !file.startsWith(root.resolve("app"))))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(file).content().doesNotContainPattern(shop));
        }
    }

    @Test
    void shouldKeepRecoveryOutOfTheOrdinaryPayment() {
        noClasses()
                .that()
                .resideOutsideOfPackages(
                        "..transfer.dbrestore..", "..transfer.ledgerrestore..", "..transfer.engine", "..wallet.shop..")
                .and()
                .haveNameNotMatching(".*\\.(JdbcForgottenStore|JdbcLedgerStore|BackupResource|LedgerResource)")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("..transfer.dbrestore..", "..transfer.ledgerrestore..")
                .because(
                        "writer and tracker reach recovery through the interfaces that transfer/package-info.java names")
                .check(ours());
    }

    @Test
    void shouldWatchEachResourceThatPays() {
        noClasses()
                .that()
                .areAnnotatedWith(Path.class)
                .and()
                .areNotAnnotatedWith(Watched.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(
                        TransferSubmitter.class,
                        Approvals.class,
                        Sales.class,
                        TillRefunds.class,
                        LostKeyRecoveries.class)
                .because("requests that keep failing must be reported")
                .check(ours());
    }

    @Test
    void shouldEndTransfersInOnePlaceAndOnlyByAVerdict() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Verdicts.class)
                .should()
                .callCodeUnitWhere(target(owner(assignableTo(Transfer.class))).and(target(nameMatching("ended"))))
                .check(ours());
        noClasses()
                .that()
                .doNotBelongToAnyOf(Fate.class)
                .should()
                .callConstructorWhere(target(owner(assignableTo(Verdict.class))))
                .check(ours());
    }

    /** A start and a restore begin the conversion. The advice of a refused backup asks whether it is due. */
    @Test
    void shouldKeepTheOldFormsOfPaymentsInTheConversion() throws IOException {
        noClasses()
                .that()
                .resideOutsideOfPackages("..store.conversion", "db.migration")
                .and()
                .haveNameNotMatching(".*\\.(WalletDatabase|JdbcArchive|EarlierDatabase)(\\$.*)?")
                .should()
                .dependOnClassesThat(resideInAPackage("..store.conversion"))
                .check(ours());

        String tables = String.join("|", OldTables.RENAMED) + "|" + String.join("|", OldTables.DROPPED);
        Pattern oldTable = Pattern.compile("\\b(old_|(FROM|JOIN|INTO|UPDATE|TABLE) )(" + tables + ")\\b");
        try (var files = Files.walk(Paths.get("src/main/java/dev"))) {
            assertThat(files.filter(file ->
                            Files.isRegularFile(file) && !file.getParent().endsWith("conversion")))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(oldTable.matcher(Files.readString(file))
                                    .results()
                                    .map(found -> found.group()))
                            .as("old tables in %s", file)
                            .isEmpty());
        }
    }

    @Test
    void shouldUseNoResourceFromAnotherClass() {
        List<String> uses = ours().stream()
                .flatMap(each -> each.getDirectDependenciesFromSelf().stream())
                .filter(use -> outermost(use.getTargetClass()).isAnnotatedWith(Path.class))
                .filter(use -> use.getTargetClass().getName().startsWith("dev.rensa.wallet."))
                .filter(use -> !outermost(use.getOriginClass()).equals(outermost(use.getTargetClass())))
                .map(Dependency::getDescription)
                .toList();

        assertThat(uses)
                .as("what resources share belongs in a reader, a presenter or a lookup")
                .isEmpty();
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(HouseRulesTest::outermost).orElse(type);
    }

    @Test
    void shouldDecideFeesLotsAndLastDaysOutsideTheApi() {
        noClasses()
                .that()
                .resideInAPackage("..api..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(Deadlines.class, PlanningState.class, OperationPlanner.class, LinePacker.class)
                .orShould()
                .callMethod(Fees.class, "estimate", String.class, int.class)
                .orShould()
                .callMethod(Validity.class, "lastDay", Day.class)
                .orShould()
                .callCodeUnitWhere(
                        target(owner(assignableTo(Order.class))).and(target(nameMatching("<init>|of|with.*"))))
                .because("the API passes drafts to the package payment, which makes the orders")
                .check(ours());
    }
}
