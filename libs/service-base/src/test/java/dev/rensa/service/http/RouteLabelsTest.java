package dev.rensa.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteLabelsTest {

    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void shouldCountInventedMethodsAndPathsInOneSeries() {
        registry.config().meterFilter(new RouteLabels().byRoute(new Routes(List.of())));

        for (String word : List.of("A", "B", "/c")) {
            registry.timer("http.server.requests", "method", word, "uri", word);
        }
        registry.timer("http.server.requests", "method", "GET", "uri", "NOT_FOUND");

        assertThat(registry.getMeters())
                .map(each -> each.getId().getTag("method") + " " + each.getId().getTag("uri"))
                .containsExactlyInAnyOrder("OTHER UNKNOWN", "GET NOT_FOUND");
    }

    @Test
    void shouldLimitOnlyTheSeriesOfClients() {
        registry.config().meterFilter(new RouteLabels().boundedClients());

        for (int status = 0; status < RouteLabels.MAX_CLIENT_METERS + 10; status++) {
            registry.timer("http.client.requests", "status", Integer.toString(status));
        }
        registry.counter("rensa.later");

        assertThat(registry.find("http.client.requests").timers()).hasSize(RouteLabels.MAX_CLIENT_METERS);
        assertThat(registry.find("rensa.later").counter()).isNotNull();
    }
}
