package dev.rensa.network.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.junit.RensaNetwork;
import dev.rensa.junit.RensaTest;
import dev.rensa.network.cluster.RensaScript;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Library and command line on the oldest and the newest Java that they support. All other tests use Java 25. */
@ExtendWith(LibraryIT.ThisCheckout.class)
@RensaTest
@Tag("long")
class OtherJavaIT {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Path PROGRAM = ROOT.resolve("cli/target/rensa-cli");
    private static final int OLDEST = 17;
    private static final int NEWEST = 27;

    private final String wallet = RensaNetwork.shared().walletUrl().toString();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {OLDEST, NEWEST})
    void shouldRunTheLibraryAsAModuleAndLeaveNoThread(int release) {
        String library = Stream.of("rensa-client", "jackson-core", "jspecify")
                .map(name -> PROGRAM.resolve("lib/" + name + ".jar").toString())
                .collect(Collectors.joining(File.pathSeparator));
        Path sources = ROOT.resolve("testing/network-tests/src/test/clients/till");
        String[] javac = {
            "--release=" + OLDEST,
            "--module-path=" + library,
            "-d",
            folder.toString(),
            sources.resolve("module-info.java").toString(),
            sources.resolve("shop/Till.java").toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, javac))
                .isZero();

        var outcome = RensaScript.at(javaHome(release).resolve("bin/java"))
                .without("JAVA_TOOL_OPTIONS")
                .run("-p", library + File.pathSeparator + folder, "-m", "shop/shop.Till", wallet);

        assertThat(outcome.output().lines())
                .containsExactly("Java " + release, "received.final", "proven 200000000", "threads []");
    }

    @Test
    void shouldRunTheCommandLineOnTheNewestAndRefuseTheOldest() throws IOException {
        // The launcher records an archive for its Java, so it gets a copy of its folder.
        Files.createSymbolicLink(folder.resolve("lib"), PROGRAM.resolve("lib"));
        String launcher =
                Files.copy(PROGRAM.resolve("rensa"), folder.resolve("rensa")).toString();
        RensaScript shell = RensaScript.at(Path.of("/bin/sh"))
                .with("RENSA_WALLET_URL", wallet)
                .without("RENSA_API_KEY");

        var newest =
                shell.with("JAVA_HOME", javaHome(NEWEST)).run(launcher, "wallet", "create", "newest", "--coins", "1");
        var oldest = shell.with("JAVA_HOME", javaHome(OLDEST)).run(launcher, "wallet", "list");

        assertThat(newest.exitCode()).as(newest.output()).isZero();
        assertThat(newest.output()).contains("Final").doesNotContain("WARNING");
        assertThat(oldest.output()).contains("needs Java 25 or later");
    }

    private static Path javaHome(int release) {
        var found = RensaScript.at(ROOT.resolve("rensa")).run("test", "java", Integer.toString(release));
        assumeTrue(found.succeeded(), found::output);
        List<String> lines = found.output().lines().toList();
        return Path.of(lines.getLast());
    }
}
