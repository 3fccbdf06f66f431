package dev.rensa.network.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Signers follow docs/build/joint-accounts.md, with recovery words, OpenSSL and SoftHSM. */
@Tag("system")
@Tag("long")
class JointGuideIT {

    @Test
    void shouldDoWhatThePageSays(@TempDir Path home, @TempDir Path work) throws IOException {
        assumeTrue(
                Files.exists(Path.of("/usr/lib/softhsm/libsofthsm2.so"))
                        && Files.exists(Path.of("/usr/bin/pkcs11-tool")),
                "this test needs SoftHSM: apt install softhsm2 opensc");
        RensaScript rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
        try {
            var up = rensa.with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                    .run("up", "--quorum", "1", "--no-build", "--port-offset", "" + LocalPorts.freeOffset());
            assertThat(up.exitCode()).as(up.output()).isZero();

            Tutorial.read("build/joint-accounts.md")
                    .replacing("--words ", "--yes --words ")
                    .play(work, home, "");

            assertThat(rensa.run("balance", "florist").output()).contains("500");
        } finally {
            rensa.run("reset", "--yes");
        }
    }
}
