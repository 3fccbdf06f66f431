package dev.rensa.cli.command;

import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The bound of a list, and its output. */
final class Listing {

    @Option(names = "--limit", paramLabel = "N", description = "how many to show at most (default: 50)")
    int limit = 50;

    private boolean isCut;
    private Optional<String> ifEmpty = Optional.empty();

    /** Replaces the sentence for an empty list. */
    void sayIfEmpty(String sentence) {
        ifEmpty = Optional.of(sentence);
    }

    /** The first items. It reads one more, to know whether the list goes on. */
    <T> List<T> take(Stream<T> all) {
        List<T> items = all.limit(limit + 1L).toList();
        isCut |= items.size() > limit;
        return items.subList(0, Math.min(limit, items.size()));
    }

    void show(String noun, List<JsonObject> items, TextTable table, Terminal terminal) {
        show(JsonObject.EMPTY, noun, items, table, terminal);
    }

    /** The same, with further fields in the JSON. */
    void show(JsonObject others, String noun, List<JsonObject> items, TextTable table, Terminal terminal) {
        terminal.result(others.with(noun, items).with("more", isCut));
        if (!items.isEmpty()) {
            terminal.say(table);
        } else if (!isCut) {
            terminal.say(ifEmpty.orElse("No " + noun + " were found."));
        }
        if (isCut) {
            terminal.say("There are more " + noun + ". Raise --limit to see them.");
        }
    }
}
