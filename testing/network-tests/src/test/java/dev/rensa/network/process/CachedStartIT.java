package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The AOT cache of {@code ./rensa up}. It runs in the release archive, which has only a part of a checkout's files. */
@Tag("long")
class CachedStartIT {

    private static final String TRAINING_NOTE = "Recording its AOT cache";

    @TempDir
    Path work;

    private Path home;
    private RensaScript rensa;

    @BeforeEach
    void unpackTheArchive() throws IOException {
        home = work.toRealPath().resolve("my network");
        rensa = RensaScript.at(work.resolve("my rensa/rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home)
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .with("RENSA_PACKAGING", "cache");
        done(ScriptParts.run(work, "console", """
                "$root/rensa" archive --no-build "$home"
                mkdir "$home/my rensa"
                tar -xzf "$home"/rensa-*.tar.gz -C "$home/my rensa" --strip-components 1
                """));
    }

    @AfterEach
    void leaveNothingBehind() {
        rensa.run("down");
    }

    @Test
    void shouldRecordACacheAfterTheFirstStartAndUseItInTheSecond() throws IOException {
        String offset = Integer.toString(LocalPorts.freeOffset());
        assertThat(done(rensa.run("up", "--quorum", "1", "--nodes", "1", "--port-offset", offset)))
                .contains(TRAINING_NOTE)
                .doesNotContain("cannot be recorded");
        assertThat(home.resolve("aot-cache/scratch")).doesNotExist();
        done(rensa.run("wallet", "create", "hanako", "--coins", "5"));
        done(rensa.run("down"));

        // Java ignores a cache that does not fit, so the command lines would prove nothing.
        String options = "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=classes.log::filecount=0";
        assertThat(done(rensa.with("JAVA_TOOL_OPTIONS", options).run("up"))).doesNotContain(TRAINING_NOTE);

        for (String service : List.of("node-1", "wallet", "explorer")) {
            long cached = Files.readAllLines(home.resolve(service, "classes.log")).stream()
                    .filter(line -> line.contains(" dev.rensa.") && line.contains("source: shared objects file"))
                    .count();
            assertThat(cached).as("classes of %s from the cache", service).isPositive();
        }
        done(rensa.run("wallet", "create", "taro"));
        done(rensa.run("pay", "1", "--from", "hanako", "--to", "taro"));
    }

    private static String done(RensaScript.Outcome outcome) {
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }
}
