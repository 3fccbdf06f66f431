package dev.rensa.cli.status;

import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the standstills of several nodes, with the causes first, and the next step last. */
public final class StandstillReport {

    private final Map<StandstillView, List<String>> nodes = new LinkedHashMap<>();

    /** Reads the field {@code standstill} of an answer of a node or a wallet. */
    public static Optional<StandstillView> read(JsonObject answer) {
        return answer.findObject("standstill")
                .map(json -> new StandstillView(
                        json.text("code"),
                        json.text("message"),
                        json.findText("command").orElse(null),
                        json.findObject("confirmation")
                                .map(it -> new StandstillView.ConfirmationView(
                                        it.text("situation"), it.text("risk"), it.flag("disputed")))
                                .orElse(null)));
    }

    public void add(String node, StandstillView standstill) {
        nodes.computeIfAbsent(standstill.withoutConfirmation(), _ -> new ArrayList<>())
                .add(node);
    }

    /** One line for all nodes that say the same. */
    public List<String> lines() {
        return nodes.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(StandstillView.CAUSES_FIRST))
                .map(said -> "No block becomes final on " + String.join(", ", said.getValue()) + ": "
                        + said.getKey().message()
                        + " [" + said.getKey().code() + "]")
                .toList();
    }

    /** The command of the first cause that has one. */
    Optional<String> command() {
        return nodes.keySet().stream()
                .sorted(StandstillView.CAUSES_FIRST)
                .flatMap(it -> Optional.ofNullable(it.knownCommand()).stream())
                .findFirst();
    }

    List<String> nodesWith(StandstillCode... codes) {
        return nodes.entrySet().stream()
                .filter(said -> Stream.of(codes).anyMatch(said.getKey()::hasCode))
                .flatMap(said -> said.getValue().stream())
                .toList();
    }
}
