package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {

    @TempDir
    Path directory;

    @Test
    void shouldWaitForAProcessThatStopsAndRefuseOneThatStays() throws Exception {
        Path file = directory.resolve("lock");
        Process holder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holder.class.getName(),
                        file.toString())
                .start();
        try (LockFile lock = new LockFile(file)) {
            assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("true");
            assertThat(lock.tryLock(Duration.ofMillis(1))).isFalse();

            FutureTask<Boolean> locked = new FutureTask<>(lock::tryLock);
            Thread successor = Thread.ofPlatform().start(locked);
            while (successor.isAlive() && successor.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            holder.destroy();

            assertThat(locked.get()).isTrue();
        } finally {
            holder.destroyForcibly().waitFor();
        }
    }

    /** Holds the lock until it is stopped or its input ends. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws IOException {
            try (LockFile lock = new LockFile(Path.of(arguments[0]))) {
                System.out.println(lock.tryLock());
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }
}
