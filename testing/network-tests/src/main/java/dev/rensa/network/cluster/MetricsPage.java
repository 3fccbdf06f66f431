package dev.rensa.network.cluster;

import java.util.List;

/** The metrics of a service at one moment, in Prometheus' format. */
public record MetricsPage(List<String> lines) {

    public boolean has(String seriesPrefix) {
        return lines.stream().anyMatch(line -> line.startsWith(seriesPrefix));
    }

    /** A gauge or counter, summed over all series with this beginning. */
    public double sum(String seriesPrefix) {
        return lines.stream()
                .filter(line -> line.startsWith(seriesPrefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
