package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The chart under Flux and on OpenShift. */
@Tag("system")
class ChartPlatformsTest {

    private static final Scenario QUORUM = new Scenario("quorum");

    /** Flux can add each commit to the version. */
    @Test
    void shouldChangeNoPodForANewChartVersion(@TempDir Path folder) {
        KubeTools.helm("package", KubeTools.CHART.toString(), "--version=9.0.0+a1b2", "--destination=" + folder)
                .orFail();

        assertThat(templates(QUORUM.renderFrom(folder.resolve("rensa-9.0.0+a1b2.tgz"))))
                .isNotEmpty()
                .isEqualTo(templates(QUORUM.objects()));
    }

    @ParameterizedTest
    @CsvSource({
        "'',''",
        "security.runAsUser=null,''",
        "security.runAsUser=1000660000,1000660000",
        "security.runAsUser=10001,10001"
    })
    void shouldLetOpenShiftReplaceOnlyTheDefaultUser(String values, String user) {
        List<Manifest> objects = QUORUM.render("--api-versions=security.openshift.io/v1", "--set=" + values);

        for (String field : List.of("runAsUser", "runAsGroup", "fsGroup")) {
            assertThat(templates(objects))
                    .map(pod -> pod.findPath(field).asText())
                    .containsOnly(user);
        }
    }

    private static List<JsonNode> templates(List<Manifest> objects) {
        return objects.stream()
                .flatMap(object -> object.tree().findValues("template").stream())
                .toList();
    }
}
