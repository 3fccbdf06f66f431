package dev.rensa.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressLineTest {

    @Test
    void shouldAddAPlainLineToALogEveryFiveSeconds() {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        AtomicLong seconds = new AtomicLong();

        try (ProgressLine line = new ProgressLine(
                new PrintStream(log, true, StandardCharsets.UTF_8),
                ProgressLine.Style.APPENDED,
                "Waiting",
                () -> Instant.ofEpochSecond(seconds.get()))) {
            while (seconds.incrementAndGet() < 12) {
                line.draw();
            }
        }

        assertThat(log.toString(StandardCharsets.UTF_8).lines()).containsExactly("Waiting … 5 s", "Waiting … 10 s");
    }
}
