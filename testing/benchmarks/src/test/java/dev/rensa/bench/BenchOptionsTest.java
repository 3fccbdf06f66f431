package dev.rensa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;

class BenchOptionsTest {

    @Test
    void shouldMeasureEverythingUnlessToldOtherwise() {
        BenchOptions options = BenchArguments.parse(List.of());

        assertThat(options.parts()).containsExactly(Part.values());
        assertThat(options.withCometBft()).isFalse();
        assertThat(options.markdown()).isEmpty();
    }

    @Test
    void shouldTakePartsAndSizes() {
        BenchOptions options = BenchArguments.parse(
                List.of("--peers", "links,disk", "--quick", "finality", "--seconds", "5", "--markdown", "table.md"));

        assertThat(options.parts()).containsExactly(Part.LINKS, Part.DISK, Part.FINALITY);
        assertThat(options.withCometBft()).isTrue();
        assertThat(options.finality()).isEqualTo(new FinalityBench.Plan(1_000, 1, 5));
        assertThat(options.markdown()).contains(Path.of("table.md"));
    }

    @Test
    void shouldHaveThePartsAndOptionsOfItsHelp() throws IOException {
        String script = Files.readString(Path.of(System.getProperty("rensa.root"), "scripts/bench.sh"));

        assertThat(Pattern.compile("(?m)^  ([a-z]+)  ")
                        .matcher(script)
                        .results()
                        .map(part -> part.group(1)))
                .containsExactlyElementsOf(
                        Stream.of(Part.values()).map(Part::toString).toList());
        assertThat(Pattern.compile("(?m)^  (--\\S+)").matcher(script).results().map(option -> option.group(1)))
                .hasSameElementsAs(CommandSpec.forAnnotatedObject(new BenchArguments())
                        .optionsMap()
                        .keySet());
    }

    @Test
    void shouldReplaceOnlyItsOwnTable(@TempDir Path folder) throws IOException {
        Path table = folder.resolve("table.md");
        Report.requireReplaceable(table);
        new Report(Duration.ofMillis(1)).writeMarkdown(table);
        Report.requireReplaceable(table);

        Files.writeString(table, "# Benchmarks\n\n" + Files.readString(table));

        assertThatThrownBy(() -> Report.requireReplaceable(table)).hasMessageContaining("no table of bench");
        assertThatThrownBy(() -> Report.requireReplaceable(folder.resolve("missing/table.md")))
                .hasMessageContaining("cannot be written");
    }

    @Test
    void shouldSayWhatIsWrong() {
        assertThatThrownBy(() -> BenchArguments.parse(List.of("sales", "--against", "missing")))
                .hasMessageContaining("missing has no packaged node and wallet");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("sale"))).hasMessageContaining("no part 'sale'");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("--seconds", "0")))
                .hasMessageContaining("not '0'");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("--seconds"))).hasMessageContaining("--seconds");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("--colour", "red")))
                .hasMessageContaining("'--colour'");
    }
}
