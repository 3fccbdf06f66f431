package dev.rensa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.bench.report.Report;
import dev.rensa.bench.soak.SoakBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

class BenchOptionsTest {

    @Test
    void shouldMeasureEverythingUnlessToldOtherwise() {
        BenchOptions options = BenchArguments.parse(List.of());

        assertThat(options.parts()).startsWith("abcdefghijkl").doesNotContain("o");
        assertThat(options.soak().duration()).hasHours(2);
        assertThat(options.seconds()).isEqualTo(60);
        assertThat(options.markdown()).isEmpty();
    }

    @Test
    void shouldTakePartsAndSizes() {
        BenchOptions options = BenchArguments.parse(
                List.of("ad", "--quick", "--seconds", "5", "--store-blocks", "100,200", "--markdown", "table.md"));

        assertThat(options.parts()).isEqualTo("ad");
        assertThat(options.seconds()).isEqualTo(5);
        assertThat(options.storeBlocks()).containsExactly(100, 200);
        assertThat(options.storeAccounts()).containsExactly(10_000);
        assertThat(options.markdown()).isEqualTo("table.md");
    }

    @Test
    void shouldTakeNamesBesideLetters() {
        assertThat(BenchArguments.parse(List.of("wallet,books", "--quick", "catch-up", "pq"))
                        .parts())
                .isEqualTo("ikbpq");
    }

    @ParameterizedTest
    @ValueSource(strings = {"abcfij", "qfa", "hij", "rs", "qrs", "s,a,l,e", "abcdefghijklmnopqrst"})
    void shouldTakeRowsOfLetters(String row) {
        assertThat(BenchArguments.parse(List.of(row)).parts()).isEqualTo(row.replace(",", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sale", "slaes", "asset", "book", "diks", "ops", "hist", "til"})
    void shouldNotTakeAMisspeltNameForLetters(String word) {
        assertThatThrownBy(() -> BenchArguments.parse(List.of(word))).hasMessageContaining("no part '" + word + "'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            operations                 | q    | [4]
            almnq                      | aqln | [4]
            a --networks 1,3           | a    | []
            throughput --networks 1,7q | aq   | [7]
            qa --networks 7q           | qa   | [4, 7]
            """)
    void shouldMeasureEachNetworkOfValidatorsOnce(String arguments, String steps, String validators) {
        BenchOptions options = BenchArguments.parse(List.of(arguments.split(" ", -1)));

        assertThat(options.steps()).isEqualTo(steps);
        assertThat(options.validators()).hasToString(validators);
    }

    @Test
    void shouldHaveThePartsAndOptionsOfItsHelp() throws IOException {
        String script = Files.readString(Path.of(System.getProperty("rensa.root"), "scripts/bench.sh"));

        assertThat(Pattern.compile("(?m)^  ([a-z])  (\\S+)").matcher(script).results())
                .hasSameSizeAs(BenchParts.NAMES)
                .allSatisfy(part -> assertThat(
                                BenchArguments.parse(List.of(part.group(2))).parts())
                        .isEqualTo(part.group(1)));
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
    void shouldPlanAShortSoakWithManyBlocks() {
        BenchOptions options =
                BenchArguments.parse(List.of("o", "--seconds", "300", "--spacing", "1", "--rate", "400"));

        assertThat(options.parts()).isEqualTo("o");
        assertThat(options.soak()).isEqualTo(new SoakBench.Plan(Duration.ofMinutes(5), Optional.of(1), 400, 100_000));
    }

    @Test
    void shouldCompareWithOtherProgramsWhenPeersHasNoNumber() {
        assertThat(BenchArguments.parse(List.of("--peers")))
                .returns(true, BenchOptions::otherPrograms)
                .returns("fq", BenchOptions::parts);
        assertThat(BenchArguments.parse(List.of("--peers", "af", "--quick")))
                .returns(true, BenchOptions::otherPrograms)
                .returns("af", BenchOptions::parts);
        assertThat(BenchArguments.parse(List.of("--peers", "2")))
                .returns(false, BenchOptions::otherPrograms)
                .returns(2, BenchOptions::peers);
    }

    @Test
    void shouldSayWhatIsWrong() {
        assertThatThrownBy(() -> BenchArguments.parse(List.of("sales", "--against", "missing")))
                .hasMessageContaining("missing has no packaged node and wallet");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("b", "--peers"))).hasMessageContaining("Add part f");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("z"))).hasMessageContaining("no part 'z'");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("--seconds", "0")))
                .hasMessageContaining("not '0'");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("--seconds"))).hasMessageContaining("--seconds");
        assertThatThrownBy(() -> BenchArguments.parse(List.of("--colour", "red")))
                .hasMessageContaining("'--colour'");
    }
}
