package dev.rensa.network.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.Await;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/** Asks Prometheus about the chart's alerts, which keep their real waiting times. */
record AlertWatch(PublicProxy proxy) {

    /** Longer than the five minutes of RensaPodDown. */
    private static final Duration BOUND = Duration.ofMinutes(7);

    /** The alerts that were {@code pending} or {@code firing} at some time since then. */
    Set<String> since(Instant start, String state) {
        long seconds = Math.max(1, Duration.between(start, Instant.now()).toSeconds());
        return names("max_over_time(ALERTS{alertstate='%s'}[%ds])".formatted(state, seconds));
    }

    void awaitFiring(String alert) {
        await(alert + " fires", "ALERTS{alertstate='firing',alertname='%s'}".formatted(alert));
    }

    /** The alert for a divergence lasts an hour, so only its metric tells a new cause from an old one. */
    void awaitDivergenceAfter(Instant start) {
        await(
                "the wallet reports a new divergence",
                "max_over_time(rensa_wallet_chain_diverged_seconds[1h]) > " + start.getEpochSecond());
    }

    void awaitEnd(String alert) {
        await(alert + " has ended", "absent(ALERTS{alertname='%s'})".formatted(alert));
    }

    /** Without the metrics of all pods, silence would mean nothing. */
    void awaitPods(int count) {
        await("Prometheus reads " + count + " pods", "sum(up{rensa='rensa'}) == " + count);
    }

    private void await(String what, String expression) {
        Await.until(
                what,
                BOUND,
                Duration.ofSeconds(2),
                () -> query("ALERTS or up").toString(),
                () -> !query(expression).isEmpty());
    }

    private Set<String> names(String expression) {
        JsonNode result = query(expression);
        if (!result.isArray()) {
            throw new AssertionError("Prometheus does not answer.");
        }
        return new TreeSet<>(result.findValuesAsText("alertname"));
    }

    private JsonNode query(String expression) {
        return proxy.get("/prometheus/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .at("/data/result");
    }
}
