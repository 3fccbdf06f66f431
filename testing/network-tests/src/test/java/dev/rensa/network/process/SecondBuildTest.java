package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command that arrives during a build of the same checkout, with a stand-in for Maven. */
class SecondBuildTest {

    @TempDir
    Path checkout;

    @ParameterizedTest
    @ValueSource(strings = {"build_if_needed", "(cli_run balance)", "(cli_run up up)", "build_prepare"})
    void shouldWaitForTheRunningBuildAndUseItsResult(String second) throws IOException {
        String output = run("""
                # The first build ends when the second command pauses.
                sleep() { touch finish; command sleep 0.05; }
                home=$root/another-network
                %s
                echo "The second command goes on with $(ls cli/target/rensa-cli/lib)"
                touch finish
                wait
                """.formatted(second));

        assertThat(output).containsOnlyOnce("Waiting for").contains("goes on with rensa-cli.jar");
        assertThat(checkout.resolve("builds")).hasContent("build");
    }

    @Test
    void shouldBuildAfterAKilledBuild() throws IOException {
        String output = run("""
                kill -KILL -- "-$!"
                wait
                build_if_needed
                """);

        assertThat(output).contains("Built in");
        assertThat(checkout.resolve("builds")).hasContent("build\nbuild");
    }

    @Test
    void shouldRebuildTheCommandLineOnlyIfItBelongsToAnotherRelease() throws IOException {
        String output = run("""
                touch finish
                wait
                mkdir -p cli/src/main/bin && touch cli/src/main/{bin/rensa,Edited.java}
                (cli_run down down)
                echo "The release changes."
                echo newer >cli/src/main/bin/rensa
                (cli_run down down)
                """);

        assertThat(output).isEqualTo("The release changes.\nBuilding the command line …\n");
    }

    /** Runs the lines while a first build runs in a process group of its own. */
    private String run(String lines) throws IOException {
        var outcome = ScriptParts.run(checkout, "console home maven build cli", """
                root=$home
                cd "$root"
                archive_check() { :; }
                jdk_find() { :; }
                jdk_use() { :; }
                build_sources() { :; }
                build_maven() {
                    echo build >>builds
                    ! mkdir began 2>/dev/null || until [ -e finish ] || [ ! -e began ]; do sleep 0.05; done
                    for module in {node,wallet,explorer}-service cli; do
                        mkdir -p "$(dirname "$(build_artifact "$module")")" && touch "$(build_artifact "$module")"
                    done
                    touch cli/target/rensa-cli/rensa
                }
                set -m
                build_if_needed >/dev/null 2>&1 &
                set +m
                until [ -e began ]; do kill -0 $! || exit; sleep 0.05; done
                """ + lines);
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        return outcome.output();
    }
}
