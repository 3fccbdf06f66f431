package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tests {@code ./rensa test changed} selects. */
class ChangedTestsTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wallet-service/src/test/java/PayTest.java | wallet-service
            wallet-service/src/main/java/Pay.java     | testing/benchmarks testing/network-tests wallet-service
            libs/client/pom.xml                       | testing/benchmarks cli libs/client libs/client-junit testing/network-tests node-service libs/transport wallet-service
            scripts/jdk.sh                            | testing/network-tests
            docs/reference/metrics.md                 | testing/network-tests node-service
            docs/reference/api-node.md                | testing/network-tests node-service
            libs/protocol/src/test/resources/new.csv  | cli libs/client explorer-service testing/network-tests node-service libs/protocol
            """)
    void shouldFollowTheDependenciesOfThisCheckout(String file, String modules) throws IOException {
        var outcome =
                ScriptParts.run(home, "console test-changed", "cd \"$root\"; echo " + file + " | changed_modules");

        assertThat(outcome.output().lines()).containsOnly(modules.split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            touch a/src/test/java/New.java                       | a
            git rm -q libs/b/src/test/java/Old.java              | libs/b
            git mv libs/b/src/test/java/Old.java a/src/test/java | a, libs/b
            touch libs/b/src/test/java/New.java; commit          | libs/b
            touch a/src/test/java/New.java; cd libs/b            | a
            echo docs/build/cli.md >a/src/test/java/New.java     | a, testing/network-tests
            touch pom.xml                                        | a, libs/b, testing/network-tests
            """)
    void shouldFindEachKindOfChange(String change, String modules) throws IOException {
        assertThat(inRepository(change + "\ntest_changed").output()).contains("can affect: " + modules + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "README.md, false",
        "a/src/test/java/New.java, false",
        "libs/b/src/test/java/New.java, false",
        "a/src/New.java, true",
        "testing/network-tests/src/test/java/New.java, true",
        "rensa, true"
    })
    void shouldPlayTheDemoOnlyIfTheChangeCanReachIt(String file, boolean played) throws IOException {
        String output = inRepository("touch " + file + "\ntest_changed").output();

        assertThat(output).contains("MAVEN");
        assertThat(output.contains("-DskipITs")).as(output).isNotEqualTo(played);
    }

    @Test
    void shouldRunOnlyTheTestsOfTheAffectedModules() throws IOException {
        assertThat(inRepository("touch a/src/test/java/New.java\ntest_changed --seed 7")
                        .output())
                .contains(" -pl testing/test-fixtures,a -am -Dsurefire.includes=dev/rensa/a/**/*Test.java ")
                .endsWith(" --seed 7\n");
    }

    @ParameterizedTest
    @CsvSource({
        "--since HEAD, true",
        "--since nowhere, false",
        "--since, false",
        "--since=, false",
        "--sinse=HEAD, false",
        "HEAD, false"
    })
    void shouldRunNothingWithoutAChangeOrACommit(String options, boolean succeeds) throws IOException {
        var outcome = inRepository("touch pom.xml; commit\ntest_changed " + options);

        assertThat(outcome.succeeded()).as(outcome.output()).isEqualTo(succeeds);
        assertThat(outcome.output()).doesNotContain("MAVEN");
    }

    private RensaScript.Outcome inRepository(String lines) throws IOException {
        return ScriptParts.run(home, "console test-changed", """
                export GIT_CONFIG_GLOBAL=/dev/null
                unset GIT_DIR GIT_INDEX_FILE GIT_WORK_TREE
                root=$home/checkout
                for module in a libs/b testing/network-tests; do
                    mkdir -p "$root/$module/src/test/java/dev/rensa/${module#*/}"
                    touch "$root/$module/pom.xml"
                done
                cd "$root"
                echo old >libs/b/src/test/java/Old.java
                commit() { git add --all && git -c user.name=test -c user.email=test@example.com commit -qm step; }
                git init -q -b main && commit && git checkout -qb work
                test_quick() { echo "MAVEN $*"; }
                """ + lines);
    }
}
