package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.network.cluster.RensaScript;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./rensa} says to one user of a network that another one, root, has started. Only root can play both. */
@Tag("long")
class OtherUserIT {

    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");
    private static final String ROOT = System.getProperty("rensa.root");

    @TempDir
    Path home;

    /** The checkout may lie where nobody else may look. */
    @TempDir
    Path copy;

    private RensaScript rensa;
    private Process node;

    @BeforeEach
    void withANodeOfRoot() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")) && Files.isExecutable(SETPRIV));
        // ./rensa names and recognises its folder without links.
        home = home.toRealPath();
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(home.resolve("network.properties"), """
                nodes=1
                lab=0
                node-port=28081
                peer-port=27401
                management-port=29001
                wallet-port=28090
                explorer-port=28070
                """);
        // It reads from a pipe that nobody writes to, and looks like a node by its command line.
        node = new ProcessBuilder("bash", "-c", "read -r _", "-Drensa.data-dir=" + home + "/node-1", "end").start();
        Files.writeString(Files.createDirectory(home.resolve("run")).resolve("node-1.pid"), node.pid() + "\n");
        rensa = asNobody();
    }

    @AfterEach
    void stopTheNode() {
        if (node != null) {
            node.destroyForcibly();
        }
    }

    @Test
    void shouldSayThatItRunsAndWhoStartedIt() {
        assertThat(rensa.run("status").output())
                .containsPattern("node-1 .* process %d, .*started by root".formatted(node.pid()))
                .containsPattern("wallet .* is down");
    }

    @Test
    void shouldStopNothingAndSayWhoCan() {
        for (String command : new String[] {"down", "kill node-1", "demo", "up --no-build", "reset --yes"}) {
            var outcome = rensa.run(command.split(" "));

            assertThat(outcome.output())
                    .as(command)
                    .startsWith("node-1 (process %d) was started by root. Run ./rensa as".formatted(node.pid()));
            assertThat(outcome.exitCode()).as(command).isEqualTo(1);
        }
        assertThat(node.isAlive()).isTrue();
    }

    @Test
    void shouldSayThatAFolderIsClosedInsteadOfEmpty() throws IOException {
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));

        assertThat(rensa.run("status").output())
                .isEqualTo("You may not read %s, which belongs to root. Run ./rensa as that user,".formatted(home)
                        + " or set RENSA_HOME to a folder of your own.\n");
    }

    @Test
    void shouldNotStartInAFolderThatBelongsToRoot() {
        node.destroyForcibly().onExit().join();

        var outcome = rensa.run("up", "--no-build");

        assertThat(outcome.output()).startsWith("You may not write to %s, which belongs to root.".formatted(home));
        assertThat(outcome.exitCode()).isEqualTo(1);
    }

    private RensaScript asNobody() throws IOException {
        Path script = Files.writeString(copy.resolve("as-nobody"), """
                #!/bin/sh
                exec %s --reuid 65534 --regid 65534 --clear-groups '%s/rensa' "$@"
                """.formatted(SETPRIV, copy));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
        var copying = new ProcessBuilder(
                        "cp", "-a", "--parents", "rensa", "scripts", "cli/target/rensa-cli", copy.toString())
                .directory(new File(ROOT))
                .start();
        assertThat(copying.onExit().join().exitValue()).isZero();
        return RensaScript.at(script)
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
    }
}
