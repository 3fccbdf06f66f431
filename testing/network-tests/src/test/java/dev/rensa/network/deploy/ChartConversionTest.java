package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The upgrade from a chart before 0.7, which converts the wallet's payments. */
@Tag("system")
class ChartConversionTest {

    private static final String CONFIRMED = "wallet.convertPayments=true";
    private static final String OF_OLDER_CHART = """
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "rensa-wallet"}}""";

    @TempDir
    Path directory;

    @Test
    void shouldRefuseAnUpgradeFromAnOlderChartUntilItIsConfirmed() throws IOException {
        assertThatThrownBy(() -> upgrade(OF_OLDER_CHART, "")).hasMessageContaining(CONFIRMED);

        assertThat(upgrade(OF_OLDER_CHART, CONFIRMED)).isEmpty();
    }

    @Test
    void shouldNeedNoConfirmationForLaterUpgrades() throws IOException {
        Manifest installed = Scenario.PRODUCTION.object("ConfigMap", "rensa-wallet");

        assertThat(upgrade(installed.tree().toString(), "")).isEmpty();
    }

    @Test
    void shouldStopTheOldPodsFirstAndWaitForALongConversion() {
        Manifest wallet = Scenario.find(Scenario.PRODUCTION.render("--set=" + CONFIRMED), "Deployment", "rensa-wallet");

        long seconds = wallet.at("/spec/template/spec/containers/0/startupProbe/failureThreshold")
                .asLong();
        assertThat(wallet.at("/spec/strategy/type").asText()).isEqualTo("Recreate");
        assertThat(Duration.ofSeconds(seconds)).hasDays(7);
        assertThat(wallet.at("/spec/progressDeadlineSeconds").asLong()).isGreaterThan(seconds);
    }

    private List<Manifest> upgrade(String configMap, String values) throws IOException {
        return new ExistingObject("configmaps/rensa-wallet", configMap)
                .render(directory, Scenario.PRODUCTION, "wallet/conversion-check.yaml", values);
    }
}
