package dev.rensa.client.json;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable JSON object. Every view keeps the whole answer of the wallet as one, including fields that are newer
 * than this library. A field with {@code null} counts as absent. A method throws {@link IllegalArgumentException} if its
 * field has another type, or is required and absent.
 */
public final class JsonObject {

    /** The object without fields. */
    public static final JsonObject EMPTY = new JsonObject(Map.of());

    private final Map<String, @Nullable Object> fields;

    JsonObject(Map<String, @Nullable Object> fields) {
        this.fields = fields;
    }

    /**
     * Reads a document.
     *
     * @throws IllegalArgumentException if it is not exactly one object, or has a field twice
     */
    public static JsonObject parse(String json) {
        return JsonText.read(json);
    }

    /**
     * A copy with one field set. {@code null} removes the field.
     *
     * @param value a text, whole number, boolean or object, or a list of them
     */
    public JsonObject with(String name, @Nullable Object value) {
        Map<String, @Nullable Object> copy = new LinkedHashMap<>(fields);
        if (value == null) {
            copy.remove(name);
        } else {
            copy.put(name, value instanceof List<?> list ? List.copyOf(list) : value);
        }
        return new JsonObject(copy);
    }

    /** The names of all fields, in their order. */
    public Set<String> names() {
        return Collections.unmodifiableSet(fields.keySet());
    }

    /** Whether the field has a value. */
    public boolean has(String name) {
        return fields.get(name) != null;
    }

    /** The value of a field of any type. */
    public Optional<Object> find(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    /** A required text. */
    public String text(String name) {
        return as(String.class, name, fields.get(name));
    }

    /** An optional text. */
    public Optional<String> findText(String name) {
        return has(name) ? Optional.of(text(name)) : Optional.empty();
    }

    /** A required whole number. */
    public long number(String name) {
        Object value = fields.get(name);
        return value instanceof Integer small ? small : as(Long.class, name, value);
    }

    /** An optional whole number. */
    public OptionalLong findNumber(String name) {
        return has(name) ? OptionalLong.of(number(name)) : OptionalLong.empty();
    }

    /** A required whole number of 32 bits. */
    public int integer(String name) {
        long number = number(name);
        if (number != (int) number) {
            throw new IllegalArgumentException("the field `" + name + "` is too large");
        }
        return (int) number;
    }

    /** A required time in milliseconds since 1970. */
    public Instant instant(String name) {
        return Instant.ofEpochMilli(number(name));
    }

    /** A boolean; false if it is absent. */
    public boolean flag(String name) {
        return has(name) && as(Boolean.class, name, fields.get(name));
    }

    /** A required object. */
    public JsonObject object(String name) {
        return as(JsonObject.class, name, fields.get(name));
    }

    /** An optional object. */
    public Optional<JsonObject> findObject(String name) {
        return has(name) ? Optional.of(object(name)) : Optional.empty();
    }

    /** A list of objects, each turned into a view; empty if it is absent. */
    public <T> List<T> list(String name, Function<JsonObject, T> view) {
        return elements(name, JsonObject.class).map(view).toList();
    }

    /** A list of texts; empty if it is absent. */
    public List<String> texts(String name) {
        return elements(name, String.class).toList();
    }

    /** The complete JSON text on one line, including secrets. */
    public String toJson() {
        return JsonText.write(this, false);
    }

    /** The JSON text for logs. The values of secrets, such as a new key or a mnemonic, are hidden. */
    @Override
    public String toString() {
        return JsonText.write(this, true);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JsonObject that && fields.equals(that.fields);
    }

    @Override
    public int hashCode() {
        return fields.hashCode();
    }

    private <T> Stream<T> elements(String name, Class<T> type) {
        List<?> all = has(name) ? as(List.class, name, fields.get(name)) : List.of();
        return all.stream().map(element -> as(type, name, element));
    }

    private static <T> T as(Class<T> type, String name, @Nullable Object value) {
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException(
                    "the field `" + name + (value == null ? "` is missing" : "` has the wrong type"));
        }
        return type.cast(value);
    }
}
