package dev.rensa.network.kubernetes;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** Collects what the rehearsal sees, and writes it as Markdown. */
final class RehearsalReport {

    private static final String LIMITS = """
        - Probes and metrics have no TLS, nor has the nodes' API before the step upgrade-again. Only NetworkPolicies protect these links.
        - The first start and a restore need all four validators. The rehearsal does not try them with three.
        - A restore loses the sales after both backups, unless the tills repeat them. These tills do.
        - The wallet's backup is the newer one here. The wallet's own tests cover the other order.
        """;

    private final Set<String> ran = new HashSet<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> audits = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Runs a step or a check. A failure is recorded, so that one run shows many faults. */
    void check(String name, Executable action) {
        ran.add(name);
        try {
            action.execute();
        } catch (Throwable failure) {
            System.out.println("FAILED: " + name);
            failure.printStackTrace(System.out);
            failures.merge(
                    name,
                    failure.toString().strip().lines().limit(6).collect(Collectors.joining(" ")),
                    (a, b) -> a + " " + b);
        }
    }

    boolean hasFailed(String name) {
        return failures.containsKey(name);
    }

    int failureCount() {
        return failures.size();
    }

    boolean hasPassed() {
        return failures.isEmpty();
    }

    void note(String sentence) {
        notes.add("- " + sentence);
    }

    /** Adds the row of a step that ends now. */
    void addStep(
            String name,
            Instant start,
            List<Till> tills,
            Set<String> expected,
            Set<String> fired,
            Set<String> pending) {
        Instant end = Instant.now();
        List<Till.Entry> sales = tills.stream()
                .flatMap(till -> till.entries().stream())
                .filter(entry -> entry.paid() && entry.ended().isAfter(start))
                .toList();
        Map<String, Long> troubles = tills.stream()
                .flatMap(till -> till.troubles().stream())
                .filter(trouble -> trouble.time().isAfter(start))
                .collect(Collectors.groupingBy(Till.Trouble::what, TreeMap::new, Collectors.counting()));
        Duration slowest = sales.stream()
                .map(entry -> Duration.between(entry.began(), entry.ended()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        String row = row(
                name,
                hasFailed(name) ? "FAILED" : "passed",
                Duration.between(start, end).toSeconds() + " s",
                tills.isEmpty() ? "" : sales.size(),
                tills.isEmpty()
                        ? ""
                        : seconds(longestPause(
                                start, sales.stream().map(Till.Entry::ended).toList(), end)),
                tills.isEmpty() ? "" : seconds(slowest),
                list(troubles.entrySet().stream()
                        .map(entry -> entry.getValue() + " " + entry.getKey())
                        .toList()),
                list(expected),
                list(fired),
                list(pending.stream().filter(alert -> !fired.contains(alert)).toList()));
        System.out.println(row);
        steps.add(row);
    }

    void addAudit(String step, Auditor.Comparison comparison) {
        audits.add(row(
                step,
                comparison.source(),
                comparison.expected(),
                keys(comparison.missing()),
                keys(comparison.repeated()),
                keys(comparison.unknown())));
    }

    /** The longest time between start and end in which no sale was confirmed. */
    static Duration longestPause(Instant start, List<Instant> confirmations, Instant end) {
        Duration longest = Duration.ZERO;
        Instant last = start;
        for (Instant time :
                Stream.concat(confirmations.stream(), Stream.of(end)).sorted().toList()) {
            Duration pause = Duration.between(last, time);
            longest = pause.compareTo(longest) > 0 ? pause : longest;
            last = time;
        }
        return longest;
    }

    String markdown() throws IOException {
        List<String> points =
                ChecklistPoint.documented().stream().map(this::pointRow).toList();
        List<String> failed = failures.entrySet().stream()
                .map(it -> "- " + it.getKey() + ": " + it.getValue())
                .toList();
        return String.join(
                "\n\n",
                "# Rehearsal: " + (hasPassed() ? "passed" : "FAILED"),
                "## Steps\n\nThe pause is the longest time in which no till had a sale confirmed. Each till rests 1 s between sales.",
                table(
                        steps,
                        "step",
                        "result",
                        "time",
                        "sales",
                        "longest pause",
                        "slowest sale",
                        "errors at the tills",
                        "alerts expected",
                        "fired",
                        "only pending"),
                "## Audit",
                table(audits, "step", "source", "confirmed sales", "missing", "more than once", "not confirmed"),
                String.join("\n", notes),
                "## docs/operate/production.md",
                table(points, "point", "result", "how, or why not"),
                "## Known limits\n\n" + LIMITS
                        + (failed.isEmpty() ? "" : "\n## Failures\n\n" + String.join("\n", failed) + "\n"));
    }

    private String pointRow(String text) {
        String sentence = text.replaceFirst("\\. .*", ".");
        return ChecklistPoint.matching(text).stream()
                .findFirst()
                .map(point -> row(sentence, result(point), point.remark()))
                .orElseGet(() -> row(sentence, "NO CHECK", "add it to ChecklistPoint"));
    }

    private String result(ChecklistPoint point) {
        if (point.proofs().isEmpty()) {
            return "not checkable by a program";
        }
        if (point.proofs().stream().anyMatch(this::hasFailed)) {
            return "FAILED";
        }
        return ran.containsAll(point.proofs()) ? "ticked" : "not run";
    }

    private static String table(List<String> rows, String... headings) {
        return row((Object[]) headings) + "\n" + "|---".repeat(headings.length) + "|\n" + String.join("\n", rows);
    }

    private static String row(Object... cells) {
        return Stream.of(cells).map(String::valueOf).collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static String keys(List<Sale> sales) {
        return sales.isEmpty()
                ? "0"
                : sales.size() + ", such as "
                        + list(sales.stream().limit(3).map(Sale::key).toList());
    }

    private static String list(Collection<String> items) {
        return String.join(", ", items);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
