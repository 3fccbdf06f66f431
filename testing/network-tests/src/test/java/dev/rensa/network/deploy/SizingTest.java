package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The tables of docs/operate/sizing.md follow from its bytes per payment and from the chart's values. {@code BenchIT}
 * compares these bytes with what the services store.
 */
class SizingTest {

    private static final List<Integer> RATES = List.of(1, 20, 200);
    private static final double GIB = 1 << 30;
    private static final double RESERVE = 1.25;

    private final String page = Files.readString(KubeTools.ROOT.resolve("docs/operate/sizing.md"));

    SizingTest() throws IOException {}

    @Test
    void shouldSayHowLongEachDefaultLasts() {
        assertThat(table("How long the defaults last"))
                .containsExactlyElementsOf(Stream.of("node", "wallet", "explorer")
                        .map(volume -> {
                            int size = defaultSize(volume);
                            Stream<String> times = RATES.stream().map(rate -> time(size / gibPerDay(volume, rate)));
                            return Stream.concat(Stream.of(volume, size + "Gi"), times)
                                    .toList();
                        })
                        .toList());
    }

    @Test
    void shouldRecommendSizesWithAReserve() {
        assertThat(table("What to set"))
                .isNotEmpty()
                .allSatisfy(row -> assertThat(row.subList(2, row.size()))
                        .containsExactlyElementsOf(RATES.stream()
                                .map(rate -> needed(row.getFirst(), Integer.parseInt(row.get(1)), rate) + "Gi")
                                .toList()));
    }

    @Test
    void shouldGiveTheExampleRoomForAYear() {
        JsonNode example = Manifest.read(KubeTools.CHART.resolve("ci/history-values.yaml"));

        assertThat(size(example, "node")).isGreaterThanOrEqualTo(needed("node", 30, 20));
        assertThat(Integer.parseInt(
                        example.at("/node/history/allBlocksSize").asText().replace("Gi", "")))
                .isGreaterThanOrEqualTo(needed("node", 365, 20));
        assertThat(size(example, "wallet")).isGreaterThanOrEqualTo(needed("wallet", 365, 1));
        assertThat(size(example, "explorer")).isGreaterThanOrEqualTo(needed("explorer", 30, 1));
    }

    private int needed(String volume, int days, int rate) {
        return (int) Math.ceil(gibPerDay(volume, rate) * days * RESERVE);
    }

    private double gibPerDay(String volume, int rate) {
        List<String> bytes = table("Other rates").stream()
                .filter(row -> row.getFirst().equals(volume))
                .findFirst()
                .orElseThrow();
        long perSecond = rate * Long.parseLong(bytes.get(1)) + Math.min(rate, 100) * Long.parseLong(bytes.get(2));
        return perSecond * 86_400 / GIB;
    }

    private static String time(double days) {
        if (days >= 2) {
            return (int) days + " days";
        }
        return days * 24 >= 1 ? (int) (days * 24) + " h" : (int) (days * 24 * 60) + " min";
    }

    /** The manifests for kustomize are the chart's, without values for sizes. */
    private static int defaultSize(String volume) {
        String file = volume + (volume.equals("node") ? "/statefulset.yaml" : "/claim.yaml");
        JsonNode manifest = Manifest.read(KubeTools.ROOT.resolve("k8s/base").resolve(file));
        return Integer.parseInt(manifest.findPath("storage").asText().replace("Gi", ""));
    }

    private static int size(JsonNode values, String volume) {
        return Integer.parseInt(
                values.at("/" + volume + "/persistence/size").asText().replace("Gi", ""));
    }

    /** The cells of the table below a heading, without its head. */
    private List<List<String>> table(String heading) {
        return page.substring(page.indexOf("## " + heading))
                .lines()
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
                .toList();
    }
}
