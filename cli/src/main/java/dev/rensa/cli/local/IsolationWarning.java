package dev.rensa.cli.local;

import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.net.URI;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Warns when a machine that has joined a network reaches no other one. Its services may still be healthy. */
public final class IsolationWarning {

    private IsolationWarning() {}

    /** Writes only to standard error, and does not wait for a peer. */
    public static void print(NetworkSettings network, Terminal terminal) {
        print(network, terminal, HealthProbe::read);
    }

    static void print(NetworkSettings network, Terminal terminal, Function<URI, Optional<JsonObject>> ask) {
        Optional<String> inviters = network.links().find(LinkEntry.PEERS);
        if (inviters.isEmpty()) {
            return;
        }
        Set<String> localKeys = new HashSet<>();
        Set<String> peerKeys = new HashSet<>();
        boolean isMining = false;
        for (URI node : network.nodes()) {
            Optional<JsonObject> status = ask.apply(node.resolve("/status"));
            Optional<JsonObject> peers = status.flatMap(_ -> ask.apply(node.resolve("/peers")));
            if (status.isPresent() && peers.isPresent()) {
                localKeys.add(status.get().text("nodeKey"));
                peerKeys.addAll(peers.get().list("peers", peer -> peer.text("nodeKey")));
                isMining |= status.get().findText("role").isEmpty();
            }
        }
        if (localKeys.isEmpty() || !localKeys.containsAll(peerKeys)) {
            return;
        }
        terminal.note("Warning: Your node reaches no other machine at the moment, so its ledger may be out of date.");
        if (isMining) {
            terminal.note("Payments that you make now can be undone when it reconnects, even those shown as final.");
        }
        terminal.note("It keeps trying. Check that the node at "
                + inviters.get().replace(",", " or ") + " is reachable and still runs this network.");
    }
}
