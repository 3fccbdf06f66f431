package dev.rensa.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.fixture.Patience;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StoryPrinterTest {
    private final ByteArrayOutputStream told = new ByteArrayOutputStream();
    private final StoryPrinter printer = new StoryPrinter(new PrintStream(told, true, StandardCharsets.UTF_8));

    @Test
    void shouldTellTheStepsInOrder() {
        printer.tell(List.of(
                new Step("A comes", () -> printer.say("%s is here", "A")),
                new Step("B comes", () -> printer.say("B"))));

        assertThat(told.toString(StandardCharsets.UTF_8)).isEqualToNormalizingNewlines("""

                1. A comes
                   A is here

                2. B comes
                   B
                """);
    }

    @Test
    void shouldEndAtTheFirstStepThatDoesNotHold() {
        AtomicInteger later = new AtomicInteger();
        List<Step> steps = List.of(
                new Step("A has a coin", () -> StoryPrinter.check(false, "A has %d", 0)),
                new Step("A spends it", later::incrementAndGet));

        assertThatThrownBy(() -> printer.tell(steps))
                .isInstanceOf(StoryBrokenException.class)
                .hasMessage("A has 0");
        assertThat(later).hasValue(0);
    }

    @Test
    void shouldSayWhatWasSeenWhenWaitingWasInVain() {
        assertThatThrownBy(() -> printer.await(Duration.ofMillis(50), () -> false, () -> "The block is nowhere"))
                .isInstanceOf(StoryBrokenException.class)
                .hasMessageMatching("The block is nowhere, even after [0-9]+\\.[0-9]+.*");
    }

    @Test
    void shouldMeasureHowLongItWaited() {
        AtomicInteger asked = new AtomicInteger();
        long began = System.nanoTime();

        Duration taken = printer.await(Patience.BOUND, () -> asked.incrementAndGet() > 2, () -> "");

        assertThat(taken).isBetween(Duration.ofMillis(30), Duration.ofNanos(System.nanoTime() - began));
    }
}
