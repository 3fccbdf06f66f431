package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** The machines that the rehearsal uses. In a cluster with fewer than four, the last one takes the remaining parts. */
record Machines(List<String> names) {

    private static final int WANTED = 4;

    /** Kubernetes gives such taints to a machine that is off. It must keep its part in a later run of single steps. */
    private static final String PASSING_TAINT = " node\\.kubernetes\\.io/(unreachable|not-ready)";

    static Machines ofCluster() {
        return of(Namespace.run(
                "kubectl",
                "get",
                "nodes",
                "--output=jsonpath={range .items[*]}{.metadata.name} {.spec.taints[*].key}{\"\\n\"}{end}"));
    }

    /** Takes one line per machine, with its name and its taints. */
    static Machines of(String lines) {
        List<String> names = lines.lines()
                .map(line -> line.replaceAll(PASSING_TAINT, "").strip())
                .filter(line -> !line.contains(" "))
                .sorted()
                .limit(WANTED)
                .toList();
        assertThat(names).as("machines without a taint").isNotEmpty();
        return new Machines(names);
    }

    boolean hasOnePerValidator() {
        return names.size() == WANTED;
    }

    /** It has proxy, identity provider, Prometheus and the chain's backup. */
    String surroundings() {
        return at(0);
    }

    /** It has the standby database and the explorer. */
    String standby() {
        return at(1);
    }

    /** It has the primary database, one of the wallets and their backup. */
    String primary() {
        return at(2);
    }

    /** It has the other wallet, and loses its power. */
    String failing() {
        return at(3);
    }

    private String at(int index) {
        return names.get(Math.min(index, names.size() - 1));
    }
}
