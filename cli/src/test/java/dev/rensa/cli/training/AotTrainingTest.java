package dev.rensa.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processes of a training. {@code CachedStartIT} records real caches. */
class AotTrainingTest {

    private static final int KILLED = 128 + 9;

    @TempDir
    Path folder;

    @Test
    void shouldPassOnNoneOfTheUsersVariables() throws Exception {
        Path log = folder.resolve("log");

        assertThat(AotTraining.attached(List.of("env"), log).start().waitFor()).isZero();

        assertThat(log).content().contains("PATH=").doesNotContain("HOME=");
    }

    @Test
    void shouldEndAServiceWithTheCommandThatRecords() throws Exception {
        Process service = AotTraining.attached(List.of("sleep", "3600"), folder.resolve("log"))
                .start();
        try {
            // The system does this when the command ends.
            service.getOutputStream().close();

            assertThat(service.waitFor()).isEqualTo(KILLED);
        } finally {
            service.destroyForcibly();
        }
    }
}
