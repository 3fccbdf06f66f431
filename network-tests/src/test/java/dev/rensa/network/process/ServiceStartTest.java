package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the scripts wait for a service that starts, with stand-ins for the service and for the time. */
class ServiceStartTest {

    @TempDir
    Path home;

    @Test
    void shouldWaitAsLongAsTheProcessLivesAndSayForWhat() throws IOException {
        log("node-1", "Building the index, 37 %");

        var outcome = await("""
                process_id() { echo 1; }
                process_is_healthy() { [ "$SECONDS" -ge 1000 ]; }
                """);

        assertThat(outcome.output())
                .contains("node-1 is still starting after 30 s; the last line of its log: Building the index, 37 %")
                .endsWith("node-1 is healthy\n");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void shouldFailAtOnceWithTheReasonWhenAnotherServiceHasEnded() throws IOException {
        log("node-1", "Node node-1 of network rensa-dev");
        log("wallet", """
                2026-04-21T10:00:00.000Z INFO  Wallet: begins
                2026-04-21T10:00:01.000Z ERROR Wallet: The database is in use by another process.
                """ + "\tat dev.rensa.Some.frame(Some.java:1)\n".repeat(45));

        var outcome = await("""
                process_id() { [ "$1" != wallet ] || return 1; echo 1; }
                process_is_healthy() { return 1; }
                """);

        assertThat(outcome.output())
                .startsWith("2026-04-21T10:00:01.000Z ERROR Wallet: The database is in use by another process.\n")
                .contains("wallet has ended", "log/wallet.log")
                .doesNotContain("still starting");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    @Test
    void shouldSayHowAProcessEndedThatLoggedNothing() throws IOException {
        log("node-1", "");

        var outcome = await("""
                sh -c 'kill -KILL $$' &
                mkdir -p "$home/run"
                echo $! >"$home/run/node-1.pid"
                process_is_healthy() { return 1; }
                """);

        assertThat(outcome.output()).contains("node-1 was killed (SIGKILL), perhaps because the memory ran out");
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    /** A terminal sends the interrupt to the script and to everything that the script has started. */
    @Test
    void shouldLeaveTheServiceRunningWhenCtrlCEndsTheWaiting() throws IOException {
        Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nkill -INT $$\necho the wallet runs\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));

        var outcome = run("""
                # A test run in the background ignores SIGINT, and would pass that on. GNU env can restore the signal.
                if [ $# = 0 ] && env --default-signal=INT true 2>/dev/null; then
                    exec env --default-signal=INT "$0" restored
                fi
                for part in build settings; do . "$root/scripts/$part.sh"; done
                JAVA_HOME=$home/jdk
                settings_load
                process_start wallet
                wait
                cat "$(process_log wallet)"
                """);

        assertThat(outcome.output()).isEqualTo("the wallet runs\n");
    }

    @Test
    void shouldLeaveNoTemporaryFilesOfAKilledNode() throws IOException {
        var outcome = startNode("""
                library=$(sed -n 's/^-Djava.io.tmpdir=//p' "$home/arguments")/librocksdbjni.so
                touch "$library"
                process_kill node-1
                [ -e "$library" ] || say "the library is gone"
                """);

        assertThat(outcome.output()).endsWith("the library is gone\n");
    }

    /** The stand-in has lost its command line, like a killed JVM that still holds its ports. It ends once it is waited for. */
    @Test
    void shouldWaitUntilAProcessHasEndedCompletely() throws IOException {
        var outcome = run("""
                mkdir -p "$home/run"
                sleep 60 >/dev/null 2>&1 &
                echo $! >"$home/run/wallet.pid"
                process_command() { :; }
                sleep() { kill $! && wait $! 2>/dev/null || true; }
                process_await_end wallet
                [ ! -d /proc/$! ] || { sleep && say "it still ran"; }
                """);

        assertThat(outcome.output()).doesNotContain("it still ran");
        assertThat(outcome.exitCode()).isZero();
    }

    @Test
    void shouldLetPeersWithoutAGroupDialANode() throws IOException {
        startNode("process_kill node-1");

        assertThat(home.resolve("arguments"))
                .content()
                .contains("-Drensa.peer.group=", "-Drensa.peer.admit-ungrouped=true");
    }

    /** Starts a stand-in that writes down its arguments, and then runs the lines. */
    private RensaScript.Outcome startNode(String lines) throws IOException {
        Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                printf '%s\\n' "$@" >arguments && mv arguments ..
                while :; do sleep 0.1; done
                """);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        return run("""
                for part in build genesis settings; do . "$root/scripts/$part.sh"; done
                JAVA_HOME=$home/jdk
                settings_load
                home_make_peer_group
                process_start node-1
                trap 'process_kill node-1' EXIT
                until [ -e "$home/arguments" ]; do process_id node-1 >/dev/null; sleep 0.05; done
                """ + lines);
    }

    private void log(String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("log")).resolve(name + ".log"), text);
    }

    /** Waits for node-1 beside a wallet, where each pause takes half a minute. */
    private RensaScript.Outcome await(String standIns) throws IOException {
        return run("""
                sleep() { SECONDS=$((SECONDS + 30)); }
                %s
                process_await node-1 node-1 wallet
                say "node-1 is healthy"
                """.formatted(standIns));
    }

    private RensaScript.Outcome run(String lines) throws IOException {
        return ScriptParts.run(home, "console home process", lines);
    }
}
