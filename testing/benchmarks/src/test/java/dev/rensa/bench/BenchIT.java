package dev.rensa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.bench.load.Wrk;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.network.cluster.RensaScript.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the benchmark as a person calls them, in small sizes. No test judges a speed. */
@Tag("long")
class BenchIT {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    @TempDir
    Path home;

    @Test
    void shouldMeasureValidatorsNearAndFar() throws IOException {
        assertThat(bench("finality links"))
                .containsPattern(withRange("final transfers, Rensa"))
                .containsPattern(withRange("final asset operations, Rensa"))
                .containsPattern(withRange("time to finality, Rensa with one validator down, p50"))
                .containsPattern(withRange("10 payments per second at 2 Mbit/s, Rensa"));
    }

    @Test
    void shouldMeasureSingleRequests() throws IOException {
        assumeTrue(Wrk.isInstalled(), Wrk.MISSING);

        assertThat(bench("submission")).containsPattern(withRange("single requests, Rensa, warm"));
    }

    @Test
    void shouldMeasureSalesAndPayments() throws IOException {
        // This checkout stands in for the release.
        assertThat(bench("sales --databases sqlite --rows main --against ."))
                .containsPattern(withRange("sales, 256 clients, SQLite") + ".* of the baseline");
        assertThat(bench("sales --databases postgresql --rows transfers"))
                .containsPattern(withRange("payments, 256 clients, PostgreSQL"))
                .containsPattern(withRange("payments, 1 client, PostgreSQL"))
                .containsPattern(withRange("payments, 8 clients with batches of 100, PostgreSQL"))
                .containsPattern(withRange("payments, 1 client, each: commits of the wallet, PostgreSQL"))
                .containsPattern(withRange("payments, 256 clients, each: syncs of the ledgers, PostgreSQL"))
                .containsPattern(withRange("all services' CPU time per second without payments, PostgreSQL"))
                .containsPattern(withRange("time to final at 50 payments/s, p99, PostgreSQL"));
    }

    /** The manual's recommended volumes have a reserve of a quarter. */
    @Test
    void shouldStoreNoMoreBytesPerPaymentThanTheManualSays() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/operate/sizing.md"));
        String promised = manual.substring(manual.indexOf("## Other rates"));

        String measured = bench("disk --round 2000");

        Map.of("node", "node", "wallet", "wallet, SQLite", "explorer", "explorer, SQLite")
                .forEach((volume, store) -> assertThat(numberAfter(store + ": asset payment", measured))
                        .as(store)
                        .isBetween(1, numberAfter(volume, promised) * 5 / 4));
    }

    /** The beginning of a table's row that has a median and a range. */
    private static String withRange(String what) {
        return Pattern.quote("| " + what + " | ") + "[0-9][^|]* \\| [0-9,.]+ to [0-9,.]+ \\|";
    }

    private static int numberAfter(String cell, String table) {
        Matcher number = Pattern.compile(Pattern.quote("| " + cell + " | ") + "([0-9,]+)")
                .matcher(table);
        assertThat(number.find()).as("%s in %s", cell, table).isTrue();
        return Integer.parseInt(number.group(1).replace(",", ""));
    }

    /** Returns the table of results. */
    private String bench(String arguments) throws IOException {
        // Says that what stands here was just built: this test runs in the middle of that build.
        Files.writeString(home.resolve("built-benchmarks"), "");
        Path table = home.resolve("table.md");
        Stream<String> words = Stream.of(("bench " + arguments + " --quick --seconds 2 --markdown").split(" "));

        Outcome outcome = RensaScript.at(ROOT.resolve("rensa"))
                .with("RENSA_HOME", home)
                // These processes end before the optimising compiler pays off.
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .run(Stream.concat(words, Stream.of(table.toString())).toArray(String[]::new));

        System.out.println(outcome.output());
        assertThat(outcome.succeeded()).as(outcome.output()).isTrue();
        return Files.readString(table);
    }
}
