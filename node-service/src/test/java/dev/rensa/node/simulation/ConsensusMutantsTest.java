package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.mempool.FairShareTest;
import dev.rensa.node.quorum.Mutant;
import dev.rensa.node.quorum.MutantLoader;
import dev.rensa.node.quorum.OwnVotesTest;
import dev.rensa.node.quorum.VoteHistoryTest;
import dev.rensa.node.quorum.VotingSearchTest;
import dev.rensa.node.quorum.finality.BaseProofTest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Tests the tests: each line of {@code consensus-mutants.txt} removes one check, and a test must notice it. Run it with
 * {@code -Dmutants=all}, or with a part of a line.
 */
class ConsensusMutantsTest {
    private static final String HOME = "dev.rensa.node.";

    /** Shows that the tests do not fail for any recompiled class. */
    private static final List<String> HARMLESS = List.of(
            "quorum.Validator | isHalted = true; | isHalted |= true;",
            "protocol.execution.HoldRules | this.sender = sender; | this.sender = (sender);");

    /** They must catch the mutants of the protocol. */
    private static final List<String> PROTOCOL_TESTS = List.of(
            "dev.rensa.protocol.joint.JointTransactionTest",
            "dev.rensa.protocol.execution.PolicyChangeTest",
            "dev.rensa.protocol.execution.AssetModelTest");

    /** The model is random, so it plays more ledgers than usual. */
    private static final int MODEL_LEDGERS = 150;

    /** Each mutant of the node has a test in these lists that is not random, so it is caught in every run or in none. */
    private static final List<Class<?>> TESTS = List.of(
            BaseProofTest.class,
            VotingRulesTest.class,
            BlockCostTest.class,
            HostilePeerTest.class,
            VotingPermitTest.class,
            AttendanceTest.class,
            FormerAnswersTest.class,
            TrustedBlockTest.class,
            SlowPeersTest.class,
            FairShareTest.class,
            RestoreRulesTest.class,
            RulesSwitchTest.class,
            JointAccountTest.class,
            SignerChangeTest.class,
            LedgerTimeTest.class,
            UnknownRulesTest.class,
            ValidatorOperationTest.class,
            DistantValidatorsTest.class,
            SlowLineTest.class,
            ForkStoriesTest.class,
            OwnVotesTest.class,
            VoteHistoryTest.class);

    /** These take about a minute each, so they run only if no other test fails. */
    private static final List<Class<?>> SLOW_TESTS = List.of(LiarDelayTest.class, VotingSearchTest.class);

    /** Seeds of {@link BusyNetwork} in which its checks must find a mutant. */
    private static final int BUSY_SEEDS = 400;

    private final List<String> protocolTests = new ArrayList<>(PROTOCOL_TESTS);
    private final List<String> nodeTests = namesOf(TESTS);
    private final List<String> slowNodeTests = namesOf(SLOW_TESTS);

    private static List<String> namesOf(List<Class<?>> tests) {
        return tests.stream().map(Class::getName).collect(Collectors.toCollection(ArrayList::new));
    }

    private static List<String> lines() throws IOException {
        String wanted = System.getProperty("mutants", "all");
        return Files.readAllLines(Path.of("src/test/resources/consensus-mutants.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .filter(line -> wanted.equals("all") || line.contains(wanted))
                .toList();
    }

    @Test
    void shouldNameCodeThatExistsOnce() throws IOException {
        for (String line : lines()) {
            assertThat(Mutant.of(line).places()).as(line).isEqualTo(1);
        }
    }

    /** It has no tests without {@code -Dmutants}, because a skipped test would fail a strict run. */
    @TestFactory
    Stream<DynamicTest> shouldCatchEveryMutant(@TempDir Path directory) throws IOException {
        if (System.getProperty("mutants") == null) {
            return Stream.empty();
        }
        List<String> lines = lines();
        Stream<String> controls = HARMLESS.stream()
                .filter(control -> lines.stream()
                        .anyMatch(line -> Mutant.of(line).isOfProtocol()
                                == Mutant.of(control).isOfProtocol()));
        return Stream.concat(controls, lines.stream())
                .map(line -> DynamicTest.dynamicTest(line, () -> {
                    System.out.println(line);
                    Path mutated = Files.createTempDirectory(directory, "mutant");
                    Mutant mutant = Mutant.of(line);
                    mutant.compile(mutated);
                    assertThat(mutant.isOfProtocol() ? failsTheProtocol(mutated) : failsTheNode(mutant, mutated))
                            .as("a test notices %s", line)
                            .isEqualTo(!HARMLESS.contains(line));
                }));
    }

    private boolean failsTheNode(Mutant mutant, Path mutated) throws ReflectiveOperationException {
        ClassLoader loader = new MutantLoader(mutated, name -> name.startsWith(HOME));
        return mutant.message().isEmpty()
                ? failsWith(loader, nodeTests) || failsWith(loader, slowNodeTests)
                : failsASeed(loader, mutant.message());
    }

    private boolean failsTheProtocol(Path mutated) throws IOException, ClassNotFoundException {
        URL[] tests = {Path.of("../libs/protocol/target/test-classes").toUri().toURL()};
        System.setProperty("ledgers", Integer.toString(MODEL_LEDGERS));
        try (URLClassLoader all = new URLClassLoader(tests, Mutant.class.getClassLoader())) {
            return failsWith(
                    new MutantLoader(mutated, name -> name.startsWith("dev.rensa.protocol."), all), protocolTests);
        } finally {
            System.clearProperty("ledgers");
        }
    }

    /** The message is that of a check of {@link BusyNetwork}. */
    private static boolean failsASeed(ClassLoader loader, String message) throws ReflectiveOperationException {
        Method failureOf = loader.loadClass(BusySeeds.class.getName()).getMethod("failureOf", long.class);
        for (long seed = 0; seed < BUSY_SEEDS; seed++) {
            if (failureOf.invoke(null, seed).toString().contains(message)) {
                return true;
            }
        }
        return false;
    }

    /** Moves the failing test to the front of the list, because neighbouring lines usually fail the same test. */
    private static boolean failsWith(ClassLoader loader, List<String> tests) throws ClassNotFoundException {
        for (String test : tests) {
            long began = System.nanoTime();
            boolean fails = fails(loader.loadClass(test));
            System.out.printf(
                    "  %s %s after %d ms%n",
                    test,
                    fails ? "fails" : "passes",
                    Duration.ofNanos(System.nanoTime() - began).toMillis());
            if (fails) {
                tests.remove(test);
                tests.addFirst(test);
                return true;
            }
        }
        return false;
    }

    /** Stops at the first failure. */
    private static boolean fails(Class<?> test) {
        LauncherConfig plain = LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false)
                .build();
        CancellationToken failure = CancellationToken.create();
        TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier identifier, TestExecutionResult result) {
                if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                    failure.cancel();
                }
            }
        };
        LauncherFactory.create(plain)
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClass(test))
                        .enableImplicitConfigurationParameters(false)
                        .forExecution()
                        .cancellationToken(failure)
                        .listeners(listener)
                        .build());
        return failure.isCancellationRequested();
    }
}
