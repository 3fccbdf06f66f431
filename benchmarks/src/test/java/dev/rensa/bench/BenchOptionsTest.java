package dev.rensa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.bench.soak.SoakBench;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BenchOptionsTest {

    @Test
    void shouldMeasureEverythingUnlessToldOtherwise() {
        BenchOptions options = BenchOptions.parse(List.of());

        assertThat(options.parts()).startsWith("abcdefghijkl").doesNotContain("o");
        assertThat(options.soak().duration()).hasHours(2);
        assertThat(options.seconds()).isEqualTo(60);
        assertThat(options.markdown()).isEmpty();
    }

    @Test
    void shouldTakePartsAndSizes() {
        BenchOptions options = BenchOptions.parse(
                List.of("ad", "--quick", "--seconds", "5", "--store-blocks", "100,200", "--markdown", "table.md"));

        assertThat(options.parts()).isEqualTo("ad");
        assertThat(options.seconds()).isEqualTo(5);
        assertThat(options.storeBlocks()).containsExactly(100, 200);
        assertThat(options.storeAccounts()).containsExactly(10_000);
        assertThat(options.markdown()).isEqualTo("table.md");
    }

    @Test
    void shouldPlanAShortSoakWithManyBlocks() {
        BenchOptions options = BenchOptions.parse(List.of("o", "--seconds", "300", "--spacing", "1", "--rate", "400"));

        assertThat(options.parts()).isEqualTo("o");
        assertThat(options.soak()).isEqualTo(new SoakBench.Plan(Duration.ofMinutes(5), Optional.of(1), 400, 100_000));
    }

    @Test
    void shouldCompareWithOtherProgramsWhenPeersHasNoNumber() {
        assertThat(BenchOptions.parse(List.of("--peers")))
                .returns(true, BenchOptions::otherPrograms)
                .returns("fq", BenchOptions::parts);
        assertThat(BenchOptions.parse(List.of("--peers", "af", "--quick")))
                .returns(true, BenchOptions::otherPrograms)
                .returns("af", BenchOptions::parts);
        assertThat(BenchOptions.parse(List.of("--peers", "2")))
                .returns(false, BenchOptions::otherPrograms)
                .returns(2, BenchOptions::peers);
    }

    @Test
    void shouldSayWhatIsWrong() {
        assertThatThrownBy(() -> BenchOptions.parse(List.of("b", "--peers"))).hasMessageContaining("Add part f");
        assertThatThrownBy(() -> BenchOptions.parse(List.of("x"))).hasMessageContaining("no part 'x'");
        assertThatThrownBy(() -> BenchOptions.parse(List.of("--seconds", "0"))).hasMessageContaining("not '0'");
        assertThatThrownBy(() -> BenchOptions.parse(List.of("--seconds"))).hasMessageContaining("takes a value");
        assertThatThrownBy(() -> BenchOptions.parse(List.of("--colour", "red")))
                .hasMessageContaining("no option '--colour'");
    }
}
