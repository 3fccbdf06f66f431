package dev.rensa.bench.soak;

import dev.rensa.bench.store.ChainFiles;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Memory and disk of a node, as the mean of a network's nodes.
 *
 * @param heapBytes the live objects by their class; empty for native programs
 */
record NodeSizes(Map<String, Long> heapBytes, double residentMebibytes, double diskMebibytes) {

    private static final double MEBIBYTE = 1 << 20;
    private static final int NAMED_CLASSES = 3;

    /** A row of the class histogram: rank, instances, bytes and name. */
    private static final Pattern ROW = Pattern.compile("\\s*\\d+:\\s+\\d+\\s+(\\d+)\\s+(\\S+).*");

    /** Stops each node for a full garbage collection. */
    static NodeSizes of(LocalNetwork network) {
        List<LocalNode> nodes = network.nodes();
        Map<String, Long> heap = new HashMap<>();
        double resident = 0;
        long disk = 0;
        for (LocalNode node : nodes) {
            resident += node.residentMebibytes();
            disk += ChainFiles.bytesIn(network.directory().resolve(node.name()).toFile());
            liveObjects(node).forEach((name, bytes) -> heap.merge(name, bytes / nodes.size(), Long::sum));
        }
        return new NodeSizes(heap, resident / nodes.size(), disk / MEBIBYTE / nodes.size());
    }

    private static Map<String, Long> liveObjects(LocalNode node) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        ProcessBuilder histogram = new ProcessBuilder(jcmd, Long.toString(node.processId()), "GC.class_histogram");
        try (BufferedReader lines = histogram.redirectErrorStream(true).start().inputReader(StandardCharsets.UTF_8)) {
            return lines.lines()
                    .map(ROW::matcher)
                    .filter(Matcher::matches)
                    .collect(Collectors.toMap(row -> row.group(2), row -> Long.parseLong(row.group(1)), Long::sum));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Not a number if the heap could not be read. */
    double heapMebibytes() {
        return heapBytes.isEmpty()
                ? Double.NaN
                : heapBytes.values().stream().mapToLong(Long::longValue).sum() / MEBIBYTE;
    }

    /** The classes whose objects have grown most, which names a leak. */
    String growthSince(NodeSizes earlier) {
        return heapBytes.entrySet().stream()
                .map(now -> Map.entry(now.getKey(), now.getValue() - earlier.heapBytes.getOrDefault(now.getKey(), 0L)))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(NAMED_CLASSES)
                .map(growth -> "%s %+,d KiB".formatted(growth.getKey(), growth.getValue() / 1_024))
                .collect(Collectors.joining(", "));
    }
}
