package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The lock in {@code scripts/build.sh} that permits one build per checkout, and the detection of running services whose
 * jars a build would replace.
 */
class BuildLockTest {

    @TempDir
    Path checkout;

    @ParameterizedTest
    @ValueSource(strings = {"build_maven package", "build_prepare; maven_run"})
    void shouldExcludeOtherBuildsUntilTheHolderEnds(String holder) throws IOException {
        assertThat(run("""
                (maven_run() { block_until_finish; }; %s) &
                await_file began
                (build_maven second) || true
                touch finish; wait
                build_maven third
                """.formatted(holder))).isEqualTo("waits\nmaven third");
    }

    @Test
    void shouldStayLockedWhileMavenOutlivesItsCommand() throws IOException {
        assertThat(run("""
                (maven_run() { block_until_finish; }; build_prepare; build_maven test; true) &
                await_file began
                kill -KILL $!; wait
                (build_maven second) || true
                touch finish
                while build_holder >/dev/null; do command sleep 0.05; done
                """)).isEqualTo("waits");
    }

    @Test
    void shouldLetTestsBuildWhileTheirCommandHoldsTheLock() throws IOException {
        assertThat(run("""
                { declare -f; declare -p root home; echo 'build_prepare; build_maven inner'; } >inner
                maven_run() { env -i PATH="$PATH" bash inner; }
                build_prepare
                build_maven test
                """)).isEqualTo("maven inner");
    }

    @Test
    void shouldNotDelayTheCommandLineDuringTests() throws IOException {
        assertThat(run("""
                (build_prepare; build_alone block_until_finish; true) &
                await_file began
                (build_wait; echo balance) || true
                (build_is_stale() { false; }; build_if_needed; echo up) || true
                touch finish; wait
                """)).isEqualTo("balance\nwaits");
    }

    @Test
    void shouldGiveAStaleLockToOnlyOneOfTwoRacingBuilds() throws IOException {
        assertThat(run("""
                (build_hold)
                # The slow build is about to remove the stale lock file when the other build takes the lock.
                (rm() { touch seen; await_file began; command rm "$@"; }; build_maven slow) &
                slow=$!
                await_file seen
                build_alone block_until_finish &
                wait "$slow" || true
                touch finish; wait
                """)).isEqualTo("waits");
    }

    @Test
    void shouldNotMistakeAReusedPidForARunningService() throws IOException {
        assertThat(run("""
                mkdir run
                echo $$ >run/node-1.pid
                build_network_runs || echo stopped
                sh -c 'touch began; until [ -e finish ]; do sleep 0.05; done' -Drensa.wallet.data-dir=data &
                echo $! >run/wallet.pid
                await_file began
                ! build_network_runs || echo runs
                touch finish; wait
                build_network_runs || echo stopped
                """)).isEqualTo("stopped\nruns\nstopped");
    }

    @Test
    void shouldDetectANetworkOfAnotherHomeThatUsesTheCheckoutsJars() throws IOException {
        assertThat(run("""
                mkdir -p second/run
                (home=$root/second; build_note_network)
                sh -c 'touch began; until [ -e finish ]; do sleep 0.05; done' -Drensa.data-dir=data "$root/node.jar" &
                echo $! >second/run/node-1.pid
                await_file began
                ! build_network_runs || echo "$build_stop_command"
                touch finish; wait
                build_network_runs || echo stopped
                """)).endsWith("/second ./rensa down\nstopped");
    }

    /**
     * Runs a script with stubs. Maven only prints its arguments. A command that would wait for the lock prints {@code
     * waits} and exits. {@code block_until_finish} stands for a long build: it creates the file {@code began}, and ends
     * when the file {@code finish} exists.
     */
    private String run(String lines) throws IOException {
        return ScriptParts.run(checkout, "console maven build", """
                root=$home
                cd "$root"
                exec 2>errors
                maven_run() { echo "maven $*"; }
                sleep() { echo waits; exit 1; }
                await_file() { until [ -e "$1" ] || [ ! -e script ]; do command sleep 0.05; done; }
                block_until_finish() { touch began; await_file finish; }
                """ + lines)
                .output()
                .strip();
    }
}
