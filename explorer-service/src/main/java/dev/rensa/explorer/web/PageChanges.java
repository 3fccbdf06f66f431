package dev.rensa.explorer.web;

import io.vertx.core.json.JsonArray;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * Keeps recent versions of live pages, so that a browser receives only the lines that changed. Safe for use by several
 * threads.
 */
final class PageChanges {

    /** In a request it names the version that the browser has; in a response, the new version. */
    static final String VERSION_HEADER = "Rensa-Page-Version";

    /** Some hundred pages. A browser whose version was evicted receives all lines again. */
    static final int MAX_CHARACTERS = 4_000_000;

    private final Map<String, String> versions = new LinkedHashMap<>();
    private long characters;

    /**
     * A new version of a page.
     *
     * @param json an array. A string is a new line; {@code [first, count]} copies lines of the previous version
     */
    record Change(String version, String json) {}

    Change since(String knownVersion, String page) {
        String version = UUID.randomUUID().toString();
        String known = replace(knownVersion, version, page);
        return new Change(
                version,
                difference(known.lines().toList(), page.lines().toList()).encode());
    }

    /** Each version belongs to one browser tab, which asks for it once. */
    private synchronized String replace(String knownVersion, String version, String page) {
        String known = remove(knownVersion);
        versions.put(version, page);
        characters += page.length();
        while (characters > MAX_CHARACTERS) {
            remove(versions.keySet().iterator().next());
        }
        return known;
    }

    private String remove(String version) {
        String page = Objects.requireNonNullElse(versions.remove(version), "");
        characters -= page.length();
        return page;
    }

    private static JsonArray difference(List<String> before, List<String> after) {
        Map<String, Integer> positions = new HashMap<>();
        for (int i = 0; i < before.size(); i++) {
            positions.putIfAbsent(before.get(i), i);
        }
        JsonArray parts = new JsonArray();
        int next = 0;
        while (next < after.size()) {
            Integer first = positions.get(after.get(next));
            int count = 1;
            if (first == null) {
                parts.add(after.get(next));
            } else {
                while (first + count < before.size()
                        && next + count < after.size()
                        && before.get(first + count).equals(after.get(next + count))) {
                    count++;
                }
                parts.add(JsonArray.of(first, count));
            }
            next += count;
        }
        return parts;
    }
}
