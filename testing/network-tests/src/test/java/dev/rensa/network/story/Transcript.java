package dev.rensa.network.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** All that a client has seen in one run, without the values that differ between two runs. */
final class Transcript {

    /** Times, deadlines, cursors and the numbers of events. Only their presence is compared. */
    private static final Pattern VARYING_FIELD = Pattern.compile(".*Millis|validUntil|next|sequence");

    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[\\d:.]*");
    private static final Pattern LOCAL_PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+");

    /** A UUID, a hash or another hexadecimal id, or the short id of a till in a memo. */
    private static final Pattern ID = Pattern.compile(
            "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{16,}|(?<=\\p{XDigit}{64}\\.)\\p{XDigit}{8}");

    private static final int SHOWN_DIFFERENCES = 10;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, String> normalisedTexts = new HashMap<>();
    private String chapter = "start";

    private record Entry(String question, JsonNode answer) {}

    void beginChapter(String title) {
        chapter = title;
    }

    void add(String question, JsonNode answer) {
        entries.add(new Entry(chapter + ": " + normalised(question), normalised(IntendedChanges.without(answer))));
    }

    /** Ids are numbered in the order in which they appear, so a reference to the wrong payment is a difference. */
    String normalised(String text) {
        return normalisedTexts.computeIfAbsent(text, this::withoutIdsAndTimes);
    }

    private String withoutIdsAndTimes(String text) {
        String timeless =
                TIME.matcher(LOCAL_PORT.matcher(text).replaceAll("PORT")).replaceAll("TIME");
        return ID.matcher(timeless).replaceAll(id -> aliases.computeIfAbsent(id.group(), _ -> "#" + aliases.size()));
    }

    private JsonNode normalised(JsonNode value) {
        if (value.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            for (String name : fieldsOf(value)) {
                JsonNode field = value.get(name);
                boolean varies = !field.isNull() && VARYING_FIELD.matcher(name).matches();
                copy.set(name, varies ? TextNode.valueOf("*") : normalised(field));
            }
            return copy;
        }
        if (value.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(value.valueStream().map(this::normalised).toList());
        }
        return value.isTextual() ? TextNode.valueOf(normalised(value.asText())) : value;
    }

    private static Set<String> fieldsOf(JsonNode... objects) {
        Set<String> names = new TreeSet<>();
        Stream.of(objects).forEach(object -> object.fieldNames().forEachRemaining(names::add));
        return names;
    }

    /** Returns one line for each difference. Later differences mostly follow from the first ones. */
    String firstDifferencesFrom(Transcript released) {
        return IntStream.range(0, Math.max(entries.size(), released.entries.size()))
                .boxed()
                .flatMap(index -> differences("line " + (index + 1), released.entry(index), entry(index)))
                .limit(SHOWN_DIFFERENCES)
                .collect(Collectors.joining("\n"));
    }

    private Entry entry(int index) {
        return index < entries.size() ? entries.get(index) : new Entry("the end", MissingNode.getInstance());
    }

    private static Stream<String> differences(String line, Entry was, Entry is) {
        return was.question().equals(is.question())
                ? differences(line + ", " + was.question() + " ", was.answer(), is.answer())
                : Stream.of("%s was <%s> and is <%s>".formatted(line, was.question(), is.question()));
    }

    private static Stream<String> differences(String place, JsonNode was, JsonNode is) {
        if (was.isObject() && is.isObject()) {
            return fieldsOf(was, is).stream()
                    .flatMap(name -> differences(place + "/" + name, was.path(name), is.path(name)));
        }
        if (was.isArray() && is.isArray()) {
            return IntStream.range(0, Math.max(was.size(), is.size()))
                    .boxed()
                    .flatMap(index -> differences(place + "/" + index, was.path(index), is.path(index)));
        }
        return was.equals(is) ? Stream.of() : Stream.of("%s was <%s> and is <%s>".formatted(place, was, is));
    }

    void write(Path file) throws IOException {
        Files.write(
                file,
                entries.stream()
                        .map(entry -> entry.question() + "\t" + entry.answer())
                        .toList());
    }
}
