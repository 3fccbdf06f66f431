package dev.rensa.cli.status;

import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.cli.rest.RefusedException;
import dev.rensa.cli.rest.UnansweredException;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.protocol.api.StatusView;
import java.io.PrintStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Prints where each node of the running network stands, and whether they agree. */
public final class Status {
    private Status() {}

    /** Prints one line a node, how the nodes found each other, and the verdict. */
    public static void print(List<URI> nodes, Terminal terminal) {
        PrintStream out = terminal.out();
        List<StatusView> answers = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        List<String> discoveries = new ArrayList<>();
        for (int index = 0; index < nodes.size(); index++) {
            String name = NetworkSettings.nodeName(index);
            try {
                NodeClient node = new NodeClient(name, nodes.get(index));
                StatusView status = node.status();
                Optional<String> problem = status.role() == null
                        ? Optional.empty()
                        : Optional.ofNullable(node.validators().problem());
                problem.ifPresent(reason -> problems.add("No block becomes final on %s: %s".formatted(name, reason)));
                discoveries.addAll(PeerSources.sentences(name, node.peers().peers()));
                answers.add(status);
                out.printf("  %-10s %s%n", name, line(status));
            } catch (UnansweredException e) {
                out.printf("  %-10s does not answer%n", name);
            } catch (RefusedException e) {
                out.printf("  %-10s answers with an error: %s%n", name, e.getMessage());
            }
        }
        if (!discoveries.isEmpty()) {
            out.println();
            discoveries.forEach(sentence -> out.printf("  %s%n", sentence));
        }
        out.printf("%n  %s%n", verdict(answers));
        problems.forEach(problem -> out.printf("  %s%n", problem));
    }

    private static String line(StatusView status) {
        return "height %d  tip %s…  %d peers  %d in the mempool  %s"
                .formatted(
                        status.height(),
                        status.tip().substring(0, 16),
                        status.peers(),
                        status.mempoolTransactions(),
                        Objects.requireNonNullElse(
                                status.role(), status.mining().running() ? "mines" : "does not mine"));
    }

    /** What the answers say together; nodes on the way to the same tip differ for a moment, so this is no alarm. */
    static String verdict(List<StatusView> answers) {
        long tips = answers.stream().map(StatusView::tip).distinct().count();
        if (tips == 0) {
            return "No node answers.";
        }
        return tips == 1
                ? "All nodes that answer agree on the same tip."
                : "The nodes that answer have %d different tips. If this lasts, check their peers.".formatted(tips);
    }
}
