package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Archives a checkout whose programs are empty files. {@code QuorumDemoIT} runs a real archive. */
class ArchiveTest {

    private static final String UNPACK = """
            ./rensa archive --no-build ../out >/dev/null
            cd ../out && tar -xzf rensa-7.1.0.tar.gz && cd rensa-7.1.0
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void createCheckout() throws IOException {
        var created = run("""
                cp -R "$root/rensa" "$root/scripts" .
                mkdir -p docs examples/{cafe,rest-assured}/src helm/rensa cli/target/rensa-cli/lib network
                touch LICENSE README{,.ja}.md CHANGELOG.md SECURITY.md examples/{cafe,rest-assured}/pom.xml network/secrets.yaml
                mkdir -p k8s/{base,overlays/{kind,minikube}} examples/{postgresql,prometheus,python,sign-in,typescript}
                touch compose.yaml k8s/{local-values,maintenance}.yaml examples/README.md
                touch examples/postgresql/{patroni.yml,cloudnative-pg.yaml} examples/prometheus/{prometheus.yml,machine-alerts.yml}
                touch examples/python/{orders.py,pay.py,python-client.yaml,verify_receipt.py}
                touch examples/typescript/{package.json,package-lock.json,pay.ts,tsconfig.json}
                touch cli/target/rensa-cli/{rensa,classes.jsa,lib/rensa-cli.jar}
                for app in {node,wallet,explorer}-service/target/quarkus-app; do
                    mkdir -p "$app"/{app,lib,quarkus} && (umask 077 && touch "$app/quarkus-run.jar")
                done
                echo 'appVersion: 7.1.0' >helm/rensa/Chart.yaml
                """);
        assertThat(created.succeeded()).as(created.output()).isTrue();
    }

    @Test
    void shouldPackProgramsForEveryUserAndNothingOfThisMachine() throws IOException {
        var outcome =
                run("RENSA_TAG=other ./rensa archive --no-build out; ls -A out; tar -tvzf out/rensa-7.1.0.tar.gz");

        assertThat(outcome.output())
                .containsPattern("-rw-r--r-- .* rensa-7.1.0/node-service/target/quarkus-app/quarkus-run.jar")
                .doesNotContain("secrets.yaml", "classes.jsa", "partial");
    }

    @Test
    void shouldPackNoFileThatWasAddedToAGitCheckout() throws IOException {
        var outcome = run("""
                touch 'docs/使い方 1.md' {examples/{{cafe,rest-assured}/src,sign-in},k8s/{base,overlays/{kind,minikube}}}/file
                git init --quiet && git add .
                echo ignored.key >.gitignore
                touch {docs,scripts,helm/rensa,k8s/base,node-service/target/quarkus-app}/{ignored,untracked}.key
                """ + UNPACK + "find . -type f");

        assertThat(outcome.output())
                .contains("./helm/rensa/Chart.yaml", "./docs/使い方 1.md", "does not track it: docs/untracked.key")
                .doesNotContainPattern("\\./.*\\.key");
    }

    @Test
    void shouldRunOnMacOsOnlyIfEveryProgramHasItsLibrary() throws IOException {
        var partly = run("""
                touch cli/target/rensa-cli/lib/secp256k1-kmp-jni-jvm-darwin.jar
                ./rensa archive --no-build
                """);
        var fully = run("""
                for lib in ./*-service/target/quarkus-app/lib; do
                    mkdir "$lib/main" && touch "$lib/main/fr.acinq.secp256k1.secp256k1-kmp-jni-jvm-darwin-1.0.jar"
                done
                echo 'echo It runs "$@"' >cli/target/rensa-cli/rensa
                """ + UNPACK + "OSTYPE=darwin25 ./rensa backup");

        assertThat(partly.output()).contains("The archive is", "runs only on Linux");
        assertThat(fully.output()).contains("It runs backup").doesNotContain("only on Linux");
    }

    @Test
    void shouldBuildForMacOsAndLeaveTheBuildOfTheCheckoutAlone() throws IOException {
        var outcome = run("""
                mkdir -p .mvn {cli,libs/service-base,testing/benchmarks}/src/main libs/service-base/src/pages
                touch {.,cli,libs/service-base,testing/benchmarks}/pom.xml
                cat >mvnw <<'END'
                #!/bin/bash
                [[ $* = *-Pnatives-macos* && -d libs/service-base/src/main ]] || exit 1
                library=secp256k1-kmp-jni-jvm-darwin.jar
                mkdir -p cli/target/rensa-cli/lib && touch cli/target/rensa-cli/{rensa,lib/{rensa-cli.jar,$library}}
                for app in {node,wallet,explorer}-service/target/quarkus-app; do
                    mkdir -p $app/{app,lib/main,quarkus} && touch $app/{quarkus-run.jar,lib/main/$library}
                done
                END
                chmod +x mvnw
                ./rensa archive out
                tar -tzf out/rensa-7.1.0.tar.gz
                """);

        assertThat(outcome.output())
                .contains("lib/main/secp256k1-kmp-jni-jvm-darwin.jar")
                .doesNotContain("only on Linux");
        assertThat(home.resolve("checkout/node-service/target/quarkus-app/lib")).isEmptyDirectory();
        assertThat(home.resolve("checkout/target/archive-build")).doesNotExist();
    }

    @Test
    void shouldWarnThatItCannotTellAddedFilesWithoutGit() throws IOException {
        assertThat(run("./rensa archive --no-build").output()).contains("Check the result for keys", "The archive is");
    }

    @Test
    void shouldPackWhatItsDocumentsLinkToExceptThePagesForContributors() throws IOException {
        var deadLinks = ScriptParts.run(home, "archive", """
                for path in "${ARCHIVE_CONTENT[@]}"; do
                    mkdir -p "$home/packed/$(dirname "$path")" && cp -R "$root/$path" "$home/packed/$path"
                done
                cd "$home/packed"
                grep -roE --include '*.md' '[]][(][^():#]+[)#]' . | while IFS=':()#' read -r page _ link _; do
                    [ -e "${page%/*}/$link" ] || echo "${link##*../}"
                done
                """);

        assertThat(deadLinks.output().lines())
                .containsOnly(
                        "CONTRIBUTING.md",
                        "testing/benchmarks/README.md",
                        "testing/network-tests/src/test/resources/released/README.md",
                        "libs/protocol/src/test/resources/vectors/README.md");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm LICENSE", "echo damaged >.git"})
    void shouldLeaveNothingAfterAFailure(String fault) throws IOException {
        var outcome = run(fault + "; ./rensa archive --no-build out");

        assertThat(outcome.output()).contains("could not be written");
        assertThat(outcome.succeeded()).isFalse();
        assertThat(home.resolve("checkout/out")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ./rensa archive one two                               | Usage: ./rensa archive
        ./rensa archive --fast                                | Usage: ./rensa archive
        ./rensa archive LICENSE                               | cannot be written to LICENSE
        rm -r wallet-service; ./rensa archive --no-build      | wallet-service is not built
        """)
    void shouldSayWhyItWritesNoArchive(String lines, String sentence) throws IOException {
        var outcome = run(lines);

        assertThat(outcome.output()).contains(sentence);
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ./rensa test                          | test needs Rensa's sources
        ./rensa install                       | Run it in a checkout of version 7.1.0
        rm -r cli; ./rensa balance hanako     | Unpack the archive again
        OSTYPE=darwin25 ./rensa status        | runs only on Linux
        """)
    void shouldSayWhatAnUnpackedArchiveCannotDo(String lines, String sentence) throws IOException {
        // Every case but the last is about a system that the archive supports.
        var outcome = run("export OSTYPE=linux-gnu\n" + UNPACK + lines);

        assertThat(outcome.output()).contains(sentence);
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"down", "kill wallet", "logs", "reset --yes"})
    void shouldNeedNoServiceToStopAndInspectANetwork(String command) throws IOException {
        String lines = "export OSTYPE=linux-gnu\n" + UNPACK + "rm -r wallet-service; echo Unpacked; ./rensa " + command;

        assertThat(run(lines).output()).contains("Unpacked").doesNotContain("Unpack the archive again");
    }

    private RensaScript.Outcome run(String lines) throws IOException {
        return ScriptParts.run(home, "console", """
                unset RENSA_HOME "${!GIT_@}"
                mkdir -p "$home/checkout"
                cd "$home/checkout"
                """ + lines);
    }
}
