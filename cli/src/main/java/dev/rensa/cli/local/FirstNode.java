package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks node-1 of a folder about itself. */
public final class FirstNode {

    /** A node that needs no other one is ready after a search of 20 s. */
    private static final Duration SEARCH_TIME = Duration.ofSeconds(90);

    private FirstNode() {}

    /** The answer to a path such as {@code /status}; empty if the node gives none. */
    public static Optional<JsonObject> ask(NetworkSettings network, String path) {
        return HealthProbe.read(network.url(ProcessName.FIRST_NODE).resolve(path));
    }

    /** Fails if the node cannot become ready until somebody on another machine acts. */
    static void requireProspect(NetworkSettings network) {
        ask(network, "/status").filter(status -> !status.flag("ready")).ifPresent(FirstNode::requireProspect);
    }

    static void requireProspect(JsonObject status) {
        JsonObject membership = status.findObject("membership").orElse(JsonObject.EMPTY);
        String state = membership.findText("state").orElse("member");
        boolean hasSearched = status.number("timeMillis") - status.number("startedAtMillis") > SEARCH_TIME.toMillis();
        // The one member that admits a reader may still be starting, while the others already refuse it.
        if (state.equals("voted-out") || (state.equals("refused") && hasSearched)) {
            throw waiting("not-a-member", membership.findText("message").orElse("The members refuse it."));
        }
        if (status.number("peers") == 0 && hasSearched) {
            throw waiting("no-peer", "It needs blocks from another node, and reaches none.");
        }
    }

    private static CommandFailure waiting(String code, String cause) {
        return CommandFailure.refused(code, "node-1 runs, but is not ready. " + cause)
                .listing(List.of("The services keep running, and go on by themselves. ./rensa status shows when."));
    }
}
