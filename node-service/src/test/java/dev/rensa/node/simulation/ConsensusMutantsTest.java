package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.mempool.FairShareTest;
import dev.rensa.node.quorum.ReturnModelTest;
import dev.rensa.node.quorum.finality.BaseProofTest;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Tests the tests: each line of {@code consensus-mutants.txt} removes one check, and a test must notice it. Run it with
 * {@code -Dmutants=all}, or with a part of a line.
 */
class ConsensusMutantsTest {
    private static final String HOME = "dev.rensa.node.";

    /** Shows that the tests do not fail for any recompiled class. */
    private static final String HARMLESS = "quorum.Validator | isHalted = true; | isHalted |= true;";

    /** None of them is random, so a mutant is caught in every run or in none. */
    private static final List<Class<?>> TESTS = List.of(
            BaseProofTest.class,
            VotingRulesTest.class,
            HostilePeerTest.class,
            VotingPermitTest.class,
            ReturnModelTest.class,
            AttendanceTest.class,
            FormerAnswersTest.class,
            TrustedBlockTest.class,
            SlowPeersTest.class,
            FairShareTest.class,
            RestoreRulesTest.class,
            RulesSwitchTest.class,
            LedgerTimeTest.class,
            UnknownRulesTest.class,
            ValidatorOperationTest.class,
            DistantValidatorsTest.class,
            SlowLineTest.class);

    /** Seeds of {@link BusyNetwork} in which its checks must find a mutant. */
    private static final int BUSY_SEEDS = 400;

    /** The message is that of a check of {@link BusyNetwork}; empty if one of {@link #TESTS} must fail. */
    private record Mutant(String type, String code, String replacement, String message) {

        static Mutant of(String line) {
            List<String> parts = List.of((line + " ").split(" \\| ", -1));
            return new Mutant(
                    parts.get(0),
                    parts.get(1),
                    parts.get(2),
                    parts.size() > 3 ? parts.get(3).strip() : "");
        }

        Path file() {
            return Path.of("src/main/java", (HOME + type).replace('.', '/') + ".java");
        }

        Matcher find() throws IOException {
            String spaced = code.replace(" ", "")
                    .chars()
                    .mapToObj(character -> Pattern.quote(Character.toString(character)))
                    .collect(Collectors.joining("\\s*"));
            return Pattern.compile(spaced).matcher(Files.readString(file()));
        }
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
            assertThat(Mutant.of(line).find().results().count()).as(line).isEqualTo(1);
        }
    }

    /** It has no tests without {@code -Dmutants}, because a skipped test would fail a strict run. */
    @TestFactory
    Stream<DynamicTest> shouldCatchEveryMutant(@TempDir Path directory) throws IOException {
        if (System.getProperty("mutants") == null) {
            return Stream.empty();
        }
        return Stream.concat(Stream.of(HARMLESS), lines().stream())
                .map(line -> DynamicTest.dynamicTest(line, () -> {
                    Path mutated = Files.createTempDirectory(directory, "mutant");
                    Mutant mutant = Mutant.of(line);
                    compile(mutant, mutated);
                    assertThat(mutant.message().isEmpty() ? failsWith(mutated) : failsASeed(mutated, mutant.message()))
                            .as("a test notices %s", line)
                            .isEqualTo(!line.equals(HARMLESS));
                }));
    }

    private static void compile(Mutant mutant, Path directory) throws IOException {
        Path source = directory.resolve(mutant.file().getFileName());
        Files.writeString(source, mutant.find().replaceFirst(Matcher.quoteReplacement(mutant.replacement())));
        String[] arguments = {"-proc:none", "-d", directory.toString(), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .as("compilation of %s", mutant)
                .isZero();
    }

    private static boolean failsASeed(Path mutated, String message) throws IOException, ReflectiveOperationException {
        try (NodeLoader loader = new NodeLoader(mutated)) {
            Method failureOf = loader.loadClass(BusySeeds.class.getName()).getMethod("failureOf", long.class);
            for (long seed = 0; seed < BUSY_SEEDS; seed++) {
                if (failureOf.invoke(null, seed).toString().contains(message)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean failsWith(Path mutated) throws IOException, ClassNotFoundException {
        LauncherConfig plain = LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false)
                .build();
        try (NodeLoader loader = new NodeLoader(mutated)) {
            for (Class<?> test : TESTS) {
                SummaryGeneratingListener listener = new SummaryGeneratingListener();
                LauncherFactory.create(plain)
                        .execute(
                                LauncherDiscoveryRequestBuilder.request()
                                        .selectors(DiscoverySelectors.selectClass(loader.loadClass(test.getName())))
                                        .enableImplicitConfigurationParameters(false)
                                        .build(),
                                listener);
                if (listener.getSummary().getTotalFailureCount() > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Loads the node and its tests again, with the mutated classes first. Libraries are shared. */
    private static final class NodeLoader extends URLClassLoader {

        NodeLoader(Path mutated) throws IOException {
            super(
                    new URL[] {
                        mutated.toUri().toURL(),
                        Path.of("target/classes").toUri().toURL(),
                        Path.of("target/test-classes").toUri().toURL()
                    },
                    ConsensusMutantsTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(HOME)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }
}
