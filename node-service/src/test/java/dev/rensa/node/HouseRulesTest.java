package dev.rensa.node;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import dev.rensa.fixture.PackageRules;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The packages of the node and the direction of their dependencies. */
class HouseRulesTest extends PackageRules {

    private static final String HOME = "dev.rensa.node";

    /** Each package and those that it may import. */
    private static final Map<String, Set<String>> PACKAGES = Map.ofEntries(
            Map.entry("chain", Set.of()),
            Map.entry("mempool", Set.of("chain")),
            Map.entry("mining", Set.of("chain", "mempool")),
            Map.entry("peer", Set.of()),
            Map.entry("discovery", Set.of("peer")),
            Map.entry("lab", Set.of("peer")),
            Map.entry("gossip", Set.of("peer", "chain", "mempool")),
            Map.entry("joint", Set.of("peer", "chain")),
            Map.entry("sync", Set.of("peer", "chain")),
            Map.entry("snapshot", Set.of("peer", "chain")),
            Map.entry("store", Set.of("chain")),
            Map.entry("quorum", Set.of("chain", "mempool", "mining", "peer", "gossip")),
            Map.entry("member", Set.of("peer", "discovery", "quorum")),
            Map.entry("setup", Set.of()),
            Map.entry("maintenance", Set.of("chain", "store", "quorum")),
            Map.entry("join", Set.of("chain", "peer", "quorum", "maintenance")),
            Map.entry("core", Set.of("chain", "mempool", "peer", "gossip", "joint", "sync", "snapshot")),
            Map.entry("api", Set.of("chain", "mempool", "mining", "peer", "lab", "sync", "snapshot", "joint", "core")),
            Map.entry(
                    "app",
                    Set.of(
                            "chain",
                            "mempool",
                            "mining",
                            "peer",
                            "discovery",
                            "lab",
                            "gossip",
                            "sync",
                            "snapshot",
                            "store",
                            "maintenance",
                            "join",
                            "joint",
                            "quorum",
                            "member",
                            "setup",
                            "core",
                            "api")));

    /** What the simulation runs: pure logic, with time, randomness, peers and disk handed in. */
    private static final String[] LOGIC = {
        HOME + ".chain..",
        HOME + ".mempool..",
        HOME + ".sync..",
        HOME + ".snapshot..",
        HOME + ".gossip..",
        HOME + ".joint..",
        HOME + ".lab..",
        HOME + ".quorum..",
        HOME + ".core.."
    };

    HouseRulesTest() {
        super(HOME, PACKAGES);
    }

    @Test
    void shouldKeepTheLogicPlainJava() {
        noClasses()
                .that()
                .resideInAnyPackage(LOGIC)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "io.quarkus..", "io.vertx..", "io.smallrye..", "jakarta.enterprise..", "jakarta.inject..")
                .because("the simulation runs fifty nodes in one thread, without a container")
                .check(ours());
    }

    @Test
    void shouldLeaveThreadsToTheApp() {
        noClasses()
                .that()
                .resideInAnyPackage(LOGIC)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.lang\\.Thread(\\$.*)?|java\\.util\\.Timer|java\\.util\\.concurrent\\."
                        + "(Executors|ForkJoin.*|ThreadPoolExecutor|ScheduledThreadPoolExecutor)")
                .orShould()
                .callMethodWhere(target(nameMatching("parallelStream")))
                .because("one writer thread owns the state, and the simulation must decide who runs when")
                .check(ours());
    }

    @Test
    void shouldTakeTimeAsAnArgument() {
        noClasses()
                .that()
                .resideInAnyPackage(LOGIC)
                .should()
                .callMethodWhere(readsTheSystemClock())
                .because("the simulation runs on a virtual clock, so the logic must read the clock it is given")
                .check(ours());
    }

    @Test
    void shouldTakeRandomnessAsAnArgument() {
        noClasses()
                .that()
                .resideInAnyPackage(LOGIC)
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.util\\.(Random|SplittableRandom|concurrent\\.ThreadLocalRandom)"
                        + "|java\\.security\\.SecureRandom")
                .orShould()
                .callMethodWhere(target(nameMatching("random|randomUUID")))
                .because("a run is replayed from its printed seed, so every choice must come from the RandomGenerator"
                        + " given")
                .check(ours());
    }

    private static DescribedPredicate<JavaMethodCall> readsTheSystemClock() {
        return DescribedPredicate.describe("reads the system clock", call -> {
            String owner = call.getTargetOwner().getFullName();
            String method = call.getName();
            return (owner.startsWith("java.time.") && (method.equals("now") || method.startsWith("system")))
                    || (owner.equals("java.lang.System")
                            && (method.equals("currentTimeMillis") || method.equals("nanoTime")));
        });
    }
}
