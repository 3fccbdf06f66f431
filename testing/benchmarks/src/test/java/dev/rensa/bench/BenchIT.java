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

/** The main parts of the benchmark as a person calls them, in small sizes. No test judges a speed. */
@Tag("long")
class BenchIT {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    @TempDir
    Path home;

    @Test
    void shouldMeasureThroughputCatchingUpPropagationAndAssets() throws IOException {
        assertThat(bench("abcj --networks 1,4q --transfers 10000 --accounts 1000 --peers 1 --nodes 3 --holders 50"))
                .contains(
                        "| a | confirmed, one node |",
                        "| q | payments of 2 of 3 ÷ ordinary ones |",
                        "| q | final asset operations, 4 validators |",
                        "| q | time to finality, Rensa with one validator down, p50 |",
                        "| b | full sync from 1 peer |",
                        "| b | snapshot join from 1 peer, 10,000 transfers |",
                        "| c | rebuilt without asking, 3 nodes |",
                        "| j | block with expiry against one without |");
    }

    @Test
    void shouldMeasureRequestsToNodeAndWallet() throws IOException {
        String table = bench("submission wallet");

        assertThat(table).contains("| f | submission by packed binary |");
        assumeTrue(Wrk.isInstalled(), Wrk.MISSING);
        assertThat(table)
                .contains("| f | single requests, node, warm |", "| i | wallet accepts, one account, SQLite |");
    }

    @Test
    void shouldMeasureExchangesAndOpenHolds() throws IOException {
        assertThat(bench("exchange holds"))
                .contains("| w | exchanges against payments |", "| x | a block with 10,000 open holds against 1,000 |");
    }

    @Test
    void shouldMeasureSales() throws IOException {
        // This checkout stands in for the release.
        assertThat(bench("sales --databases sqlite --rows main,blocks --against ."))
                .contains(
                        "| spend and earn, 256 tills, SQLite |",
                        "per block of one sale, SQLite |",
                        " of the baseline |");
        assertThat(bench("sales --databases postgresql --rows main,redemption,replicas,distance,transfers"))
                .contains(
                        "| spend and earn, 256 tills, PostgreSQL |",
                        "two replicas against one |",
                        "| coin transfer, 256 tills, PostgreSQL |",
                        "| coin transfer, kept per transfer, PostgreSQL |",
                        "| time to final at 50 transfers/s, p99, PostgreSQL |",
                        "with a synchronous standby |");
    }

    /** The manual's recommended volumes have a reserve of a quarter. */
    @Test
    void shouldStoreNoMoreBytesPerPaymentThanTheManualSays() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/operate/sizing.md"));
        String promised = manual.substring(manual.indexOf("## Other rates"));

        String measured = bench("disk --round 8000");

        Map.of("node", "node", "wallet", "wallet, SQLite", "explorer", "explorer, SQLite")
                .forEach((volume, store) -> assertThat(numberAfter(store + ": asset payment", measured))
                        .as(store)
                        .isBetween(1, numberAfter(volume, promised) * 5 / 4));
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
