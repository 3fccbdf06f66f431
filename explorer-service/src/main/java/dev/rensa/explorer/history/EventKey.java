package dev.rensa.explorer.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

/**
 * The subject and content of an event, without its time. Explorers on the same network produce equal keys at different
 * times.
 *
 * @param subject what the event describes; it has one state at a time
 */
record EventKey(String subject, String what) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static EventKey of(PublishedEvent event) {
        JsonNode data = read(event);
        return switch (event.name()) {
            case "block" -> new EventKey("block " + text(data, "hash"), "");
            case "head" -> new EventKey("head of " + text(data, "node"), text(data, "hash"));
            case "node" -> new EventKey("node " + text(data, "node"), text(data, "state"));
            case "reorganisation" ->
                new EventKey("reorganisation of " + text(data, "nodeKey"), text(data, "from") + text(data, "to"));
            case "agreement" -> new EventKey("agreement", text(data, "state"));
            default -> new EventKey(event.name() + event.timeMillis(), event.json());
        };
    }

    private static String text(JsonNode data, String field) {
        return data.path(field).asText();
    }

    private static JsonNode read(PublishedEvent event) {
        try {
            return JSON.readTree(event.json());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an event cannot be read", e);
        }
    }
}
