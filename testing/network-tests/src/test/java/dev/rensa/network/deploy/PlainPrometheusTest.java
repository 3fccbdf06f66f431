package dev.rensa.network.deploy;

import static dev.rensa.network.deploy.Manifest.elements;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus' own tool applies the sample configuration to written series. */
@Tag("system")
class PlainPrometheusTest {

    private static final Path CONFIGURATION = KubeTools.ROOT.resolve("examples/prometheus/prometheus.yml");
    private static final Path FAULTS =
            KubeTools.ROOT.resolve("testing/network-tests/src/test/resources/alerts/faults.txt");

    /** The labels that Prometheus gives to the series of each target, as in a selector. */
    private static final Map<String, String> LABELS = new HashMap<>();

    @TempDir
    Path directory;

    @BeforeEach
    void readTargets() throws IOException, InterruptedException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
                "promtool is not installed");
        for (String job : LABELS.isEmpty() ? List.of("rensa", "rensa-machines") : List.<String>of()) {
            String targets = promtool("check", "service-discovery", "--timeout=3s", CONFIGURATION.toString(), job);
            for (JsonNode target : Manifest.YAML.readTree(targets)) {
                Map<String, String> labels = Manifest.texts(target.path("labels"));
                String selector = labels.entrySet().stream()
                        .filter(label -> !label.getKey().startsWith("__"))
                        .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                        .collect(Collectors.joining(","));
                if (LABELS.putIfAbsent(labels.get("container"), selector) != null) {
                    LABELS.put(labels.get("container") + " 2", selector);
                }
            }
        }
    }

    @Test
    void shouldRaiseEveryAlertOfTheChart() throws IOException, InterruptedException {
        Map<String, List<Map<String, String>>> faults = new HashMap<>();
        for (String line : Files.readAllLines(FAULTS)) {
            if (!line.startsWith("#")) {
                String[] cells = line.split(" \\| ", -1);
                faults.computeIfAbsent(cells[0], _ -> new ArrayList<>()).add(series(cells[1], cells[2], cells[3]));
            }
        }
        assertThat(faults.keySet())
                .containsExactlyInAnyOrderElementsOf(Manifest.read(KubeTools.CHART.resolve("files/alerts.yaml"))
                        .findValuesAsText("alert"));

        promtool("check", "config", CONFIGURATION.toString());
        test(faults.entrySet().stream()
                .map(fault -> firing("alertname=\"" + fault.getKey() + "\",namespace!=\"\"", 1, fault.getValue()))
                .toList());
    }

    @Test
    void shouldRaiseAnAlertOnlyForTheBackupThatIsMissing() throws IOException, InterruptedException {
        var machines = List.of(
                series("node", "up", "1+0x180"),
                series("wallet", "up", "1+0x180"),
                series("machine", "node_textfile_mtime_seconds{file=\"rensa-ledger-backup.prom\"}", "0+30x180"));

        test(List.of(firing("backup=\"wallet\"", 1, machines), firing("backup!=\"wallet\"", 0, machines)));
    }

    @Test
    void shouldNotTakeTheExplorersDatabaseForStalledPayments() throws IOException, InterruptedException {
        var explorer = List.of(
                series("explorer", "rensa_task_stalled{task=\"database\",waits_for=\"database\"}", "1+0x180"),
                series("wallet", "rensa_wallet_problem{code=\"cannot-write\"}", "0+0x180"));

        test(List.of(firing("alertname=\"RensaPaymentsStalled\"", 0, explorer)));
    }

    @Test
    void shouldLetTheIndexLagByTheBlocksOfSomeSeconds() throws IOException, InterruptedException {
        var explorer = List.of(
                series("explorer", "rensa_explorer_index_lag_blocks", "200+0x180"),
                series("explorer", "rensa_explorer_index_height", "0+2700x180"));

        test(List.of(firing("alertname=\"RensaExplorerLagging\"", 0, explorer)));
    }

    private static Map<String, String> series(String target, String name, String values) {
        String start = name.contains("{") ? name.replace('}', ',') : name + "{";
        return Map.of("series", start + LABELS.get(target) + "}", "values", values);
    }

    private static Map<String, Object> firing(String selector, int alerts, List<Map<String, String>> series) {
        Map<String, Object> expectation = Map.of(
                "expr",
                "count(ALERTS{alertstate=\"firing\"," + selector + "}) or vector(0)",
                "eval_time",
                "90m",
                "exp_samples",
                List.of(Map.of("value", alerts)));
        return Map.of("interval", "30s", "input_series", series, "promql_expr_test", List.of(expectation));
    }

    private void test(List<Map<String, Object>> tests) throws IOException, InterruptedException {
        List<String> rules = elements(Manifest.read(CONFIGURATION).path("rule_files"))
                .map(file -> CONFIGURATION.resolveSibling(file.asText()).toString())
                .toList();
        Path file = directory.resolve("test.yaml");
        Manifest.YAML.writeValue(
                file.toFile(), Map.of("rule_files", rules, "evaluation_interval", "1m", "tests", tests));
        promtool("test", "rules", file.toString());
    }

    private static String promtool(String... arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments))
                        .toList())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
