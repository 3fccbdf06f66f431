package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.MavenModules;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.InputSource;

/** What a person sees of a build, with a stand-in for Maven. */
class FirstBuildTest {

    private static final String BROKEN = "[ERROR] Failed to execute goal on project rensa-node: "
            + "Could not transfer artifact org.rocksdb:rocksdbjni:jar:1 from/to central: Connection reset";

    @TempDir
    Path checkout;

    @Test
    void shouldNameEachStepAndNothingElse() throws IOException {
        var outcome = build("""
                echo '[INFO] Downloaded from central: a.pom (1 kB)'
                echo '[INFO] Downloaded from central: a.jar (1 kB)'
                echo '[INFO] --- compiler:3.14.1:compile (default-compile) @ rensa-service-base ---'
                echo '[INFO] Compiling 20 source files'
                echo '[INFO] --- quarkus:3.31.1:build (default) @ rensa-node ---'
                """);

        assertThat(outcome.output()
                        .lines()
                        .filter(line -> !line.endsWith("…"))
                        .map(line -> line.replaceFirst(" +\\d+:\\d\\d +", "")))
                .containsExactly(
                        "downloading dependencies, which later builds reuse",
                        "compiling service-base",
                        "packaging node");
        assertThat(calls()).singleElement().asString().contains("-Dmaven.test.skip", "-Dunchecked");
    }

    @Test
    void shouldRepeatAStepWhileMavenIsSilent() throws IOException {
        var outcome = run("CONSOLE_SILENT_SECONDS=1; build_product | tee \"$root/shown\"", """
                echo '[INFO] --- quarkus:3.31.1:build (default) @ rensa-node ---'
                for i in $(seq 600); do grep -qs 'node …' shown && break; sleep 0.1; done
                """);

        assertThat(outcome.output()).contains("packaging node …");
    }

    @ParameterizedTest
    @ValueSource(strings = {BROKEN, "[ERROR] Could not acquire lock(s)", "wget: Failed to fetch apache-maven.zip"})
    void shouldTryABrokenDownloadAgain(String error) throws IOException {
        var outcome = build("[ -e tried ] || { touch tried; echo '%s'; exit 1; }".formatted(error));

        assertThat(outcome.output()).contains("Trying again");
        assertThat(outcome.succeeded()).isTrue();
    }

    @Test
    void shouldNameTheCauseAndTheNextStepWhenDownloadsKeepFailing() throws IOException {
        var outcome = build("echo '%s'; exit 1".formatted(BROKEN));

        assertThat(outcome.output()).contains("Connection reset", "Check the connection", "maven.log");
        assertThat(outcome.succeeded()).isFalse();
        assertThat(calls()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy artifacts", "retrieve remote metadata", "update metadata"})
    void shouldNotTakeARefusedUploadForABrokenDownload(String step) throws IOException {
        var outcome = build("echo '[ERROR] Failed to %s: Could not transfer: 401'; exit 1".formatted(step));

        assertThat(outcome.output()).contains("401", "credentials", "snapshot").doesNotContain("download");
        assertThat(outcome.succeeded()).isFalse();
        assertThat(calls()).hasSize(1);
    }

    @Test
    void shouldGiveNoAdviceAboutHttpForAFolder() throws IOException {
        var outcome = build("echo '[ERROR] Failed to deploy artifacts: from/to team (file:///srv/maven)'; exit 1");

        assertThat(outcome.output()).contains("permissions").doesNotContain("401");
    }

    @ParameterizedTest
    @CsvSource({"https://maven.example, true", "file:///srv/maven, false"})
    void shouldNameTheCredentialsOnlyIfTheRepositoryNeedsThem(String url, boolean isNamed) throws IOException {
        var outcome = ScriptParts.run(checkout, "console install", """
                jdk_use() { :; }
                build_maven() { false; }
                install_deploy team::""" + url);

        assertThat(outcome.output()).contains("could not be deployed");
        assertThat(outcome.output().contains("the server 'team'")).isEqualTo(isNamed);
    }

    @Test
    void shouldNotRepeatABuildWhoseSourcesAreWrong() throws IOException {
        var outcome = build("""
                echo '[WARNING] A.java:[1,2] unused variable'
                echo '[INFO] BUILD FAILURE'
                echo '[ERROR] Compilation failure: warnings found'
                exit 1
                """);

        assertThat(outcome.output()).contains("A.java:[1,2]", "The sources do not compile");
        assertThat(outcome.succeeded()).isFalse();
        assertThat(calls()).hasSize(1);
    }

    @Test
    void shouldBuildWithoutTheLibraryForMacOsIfTheRepositoryLacksIt() throws IOException {
        var outcome = run("build_product $MAVEN_WITH_MACOS", """
                case $* in *-Pnatives-macos*)
                    echo '[ERROR] Could not find artifact fr.acinq.secp256k1:secp256k1-kmp-jni-jvm-darwin:jar:1.0'
                    exit 1
                esac
                """);

        assertThat(outcome.output()).contains("cannot sign on macOS").doesNotContain("ERROR");
        assertThat(outcome.succeeded()).isTrue();
        assertThat(calls()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--quorum=4 --no-lab --no-serve --port-offset -100 --json --yes"})
    void shouldRunMavenOnceAndOnlyForThisMachineAtTheFirstUp(String options) throws IOException {
        var outcome = firstUp(options);

        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        assertThat(calls()).singleElement().asString().doesNotContain("--projects", "macos");
    }

    @Test
    void shouldRefuseAMistypedOptionBeforeItBuildsTheServices() throws IOException {
        var outcome = firstUp("--qourum 4");

        assertThat(outcome.output()).contains("--qourum 4 --check");
        assertThat(outcome.succeeded()).isFalse();
        assertThat(calls()).singleElement().asString().contains("--projects cli");
    }

    @ParameterizedTest
    @CsvSource({
        "--quorum 4 --no-lab, true",
        "--genesis=own.json, true",
        "--join TEXT, true",
        "--mine, true",
        "--nodes 2, false"
    })
    void shouldNoteTheChosenNetworkBeforeTheFirstBuild(String options, boolean isNoted) throws IOException {
        var outcome = run("""
                cli_has_unknown_option() { false; }
                build_if_needed() { cat "$home/network/unfinished-start"; }
                cli_build_network up\s""" + options, "");

        assertThat(outcome.output().equals(options)).as(outcome.output()).isEqualTo(isNoted);
    }

    @Test
    void shouldNoteTheChosenNetworkBeforeTheDownloadOfAJdk() throws IOException {
        var outcome = run("""
                jdk_find() { false; }
                jdk_use() { cat "$home/network/unfinished-start" && exit; }
                cli_run up up --mine""", "");

        assertThat(outcome.output()).isEqualTo("--mine");
    }

    /** An older Java must get as far as the rule that names JDK 25. */
    @Test
    void shouldStartAJavaThatDoesNotKnowAnOptionForMaven() {
        Path options = Path.of(System.getProperty("rensa.root"), ".mvn/jvm.config");

        var outcome = RensaScript.at(Path.of(System.getProperty("java.home"), "bin/java"))
                .run("@" + options, "--of-a-later-java=allow", "-version");

        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
    }

    /** Outside the profile {@code tests}, the first start would download it. */
    @Test
    void shouldDeclareNoTestDependencyOutsideItsProfile() throws XPathExpressionException {
        List<Path> poms = MavenModules.folders(Path.of(System.getProperty("rensa.root"))).stream()
                .map(module -> module.resolve("pom.xml"))
                .toList();

        assertThat(poms).isNotEmpty();
        for (Path pom : poms) {
            String query = "/*/*[name()='dependencies']/*[*[name()='scope']='test']/*[name()='artifactId']";
            assertThat(XPathFactory.newInstance()
                            .newXPath()
                            .evaluate(query, new InputSource(pom.toUri().toString())))
                    .as("a test dependency of %s", pom)
                    .isEmpty();
        }
    }

    private RensaScript.Outcome build(String maven) throws IOException {
        return run("build_product", maven);
    }

    /** The command line that this build leaves prints its arguments, and its check refuses them. */
    private RensaScript.Outcome firstUp(String options) throws IOException {
        Files.createSymbolicLink(
                Files.createDirectory(checkout.resolve("cli")).resolve("src"),
                Path.of(System.getProperty("rensa.root"), "cli/src"));
        return run("""
                jdk_find() { :; }
                jdk_use() { :; }
                cli_is_usable() { [ -e "$root/calls" ]; }
                cli_run up up\s""" + options, """
                mkdir -p cli/target/rensa-cli
                echo 'echo "$*" >&2; [[ $* != *--check ]]' >cli/target/rensa-cli/rensa
                """);
    }

    private RensaScript.Outcome run(String lines, String maven) throws IOException {
        Path mvnw = Files.writeString(checkout.resolve("mvnw"), "#!/bin/sh\necho \"$*\" >>calls\n" + maven + "\n");
        Files.setPosixFilePermissions(mvnw, PosixFilePermissions.fromString("rwxr-xr-x"));
        return ScriptParts.run(checkout, "console maven build cli", """
                root=$home home=$home/missing
                sleep() { :; }
                """ + lines);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(checkout.resolve("calls"));
    }
}
