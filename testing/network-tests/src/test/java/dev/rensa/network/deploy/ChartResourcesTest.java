package dev.rensa.network.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pods request of a machine, and what they may use of it. */
@Tag("system")
class ChartResourcesTest {

    private static final BigDecimal MEBIBYTE = BigDecimal.valueOf(1 << 20);

    /** By default minikube gives a cluster two cores, and 2,200 MB on a machine of 8 GB; its own pods request 0.75 cores and 170 MiB. */
    @Test
    void shouldFitOnALaptopsMinikube() {
        assertThat(requested("cpu")).isLessThan(BigDecimal.ONE);
        assertThat(requested("memory")).isLessThan(MEBIBYTE.multiply(BigDecimal.valueOf(1_800)));
    }

    /** A JVM with a heap of half of the limit needs more than an idle one uses. */
    @Test
    void shouldLeaveRoomAboveWhatIsRequested() {
        Scenario.DEFAULT.objects().stream()
                .filter(Manifest::hasPods)
                .flatMap(Manifest::containers)
                .forEach(container -> assertThat(amount(container, "limits", "memory"))
                        .isGreaterThan(amount(container, "requests", "memory").multiply(BigDecimal.TWO)));
    }

    private static BigDecimal requested(String resource) {
        return Scenario.DEFAULT.objects().stream()
                .filter(Manifest::hasPods)
                .map(object -> object.containers()
                        .map(container -> amount(container, "requests", resource))
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .multiply(BigDecimal.valueOf(object.at("/spec/replicas").asInt(1))))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal amount(JsonNode container, String kind, String resource) {
        return Quantity.getAmountInBytes(Quantity.parse(
                container.path("resources").path(kind).path(resource).asText()));
    }
}
