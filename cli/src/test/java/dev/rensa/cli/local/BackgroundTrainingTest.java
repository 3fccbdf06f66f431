package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A shell with one child stands for the training and its services. */
@Timeout(120)
class BackgroundTrainingTest {

    private static final List<String> PROGRAM =
            List.of("sh", "-c", "mkdir -p scratch; env >variables; sleep 300 & echo $! >child; wait");

    private TestHome test;
    private BackgroundTraining training;

    @BeforeEach
    void inAFolder(@TempDir Path temp) throws IOException {
        test = new TestHome(temp, "QUARKUS_DATASOURCE_JDBC_URL=real");
        training = new BackgroundTraining(test.home);
    }

    @AfterEach
    void leaveNothingBehind() throws IOException {
        training.stop();
    }

    @Test
    void shouldRunOnceWithoutTheUsersVariablesAndEndWithDown() throws IOException {
        ProcessHandle child = start();
        assertThat(training.start(PROGRAM)).isFalse();
        assertThat(test.home.aotCache().resolve("variables")).content().doesNotContain("QUARKUS", "HOME=");

        test.processes().stopAll(_ -> {});

        assertThat(SystemProcesses.hasEnded(child)).isTrue();
        assertThat(test.home.aotCache().resolve("scratch")).doesNotExist();
        assertThat(training.start(PROGRAM)).as("an interruption is no failure").isTrue();
    }

    @Test
    void shouldEndTheServicesOfAKilledTrainingAndPauseForADay() throws IOException {
        ProcessHandle child = start();

        child.parent().orElseThrow().destroyForcibly();

        assertThat(SystemProcesses.awaitEnd(child)).isTrue();
        assertThat(training.start(PROGRAM)).isFalse();
        Files.setLastModifiedTime(
                test.home.aotCache().resolve("failed"),
                FileTime.from(Instant.now().minus(Duration.ofHours(25))));
        assertThat(training.start(PROGRAM)).isTrue();
    }

    @Test
    void shouldNotTakeAnotherProcessForTheTraining() throws IOException {
        Process stranger = new ProcessBuilder("cat").start();
        try {
            test.write("aot-cache/training.pid", Long.toString(stranger.pid()));

            assertThat(training.isRunning()).isFalse();
        } finally {
            stranger.destroy();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "8, '', 9, true",
        "8, MemAvailable:  4000000 kB, 9, true",
        "8, MemAvailable:  1000000 kB, 9, false",
        "4, '', 9, false",
        "8, '', 1, false"
    })
    void shouldLeaveMemoryAndDiskToTheNetwork(long memory, String report, long disk, boolean trains) {
        assertThat(BackgroundTraining.hasRoom(memory << 30, report, disk << 30)).isEqualTo(trains);
    }

    private ProcessHandle start() throws IOException {
        assertThat(training.start(PROGRAM)).isTrue();
        Path file = test.home.aotCache().resolve("child");
        while (RunningProcess.number(file).isEmpty() && training.isRunning()) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
        return RunningProcess.number(file).flatMap(ProcessHandle::of).orElseThrow();
    }
}
