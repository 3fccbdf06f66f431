package dev.rensa.client.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON. The parser limits the depth of a document and the length of its numbers. */
final class JsonText {

    private static final JsonFactory FACTORY = new JsonFactory().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    private static final Set<String> SECRETS = Set.of("secret", "mnemonic", "passphrase", "link", "publicLink", "qr");

    private JsonText() {}

    static JsonObject read(String json) {
        // Editors on Windows put a byte-order mark before a saved file.
        String text = (json.startsWith("\uFEFF") ? json.substring(1) : json).strip();
        if (!text.startsWith("{")) {
            throw new IllegalArgumentException(whyNoObject(text));
        }
        try (JsonParser parser = FACTORY.createParser(text.toCharArray())) {
            parser.nextToken();
            JsonObject object = readObject(parser);
            if (!text.substring((int) parser.currentLocation().getCharOffset()).isBlank()) {
                throw new IllegalArgumentException("other text stands after the JSON's last }");
            }
            return object;
        } catch (JsonEOFException e) {
            throw new IllegalArgumentException("the text is cut");
        } catch (IOException e) {
            // The parser's message quotes the text, which may contain a secret.
            throw new IllegalArgumentException("the text is not valid JSON, or has a field twice");
        }
    }

    private static String whyNoObject(String text) {
        if (text.isEmpty()) {
            return "the text is empty";
        }
        return text.contains("{") ? "other text stands before the JSON's first {" : "the text is no JSON object";
    }

    private static JsonObject readObject(JsonParser parser) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, readValue(parser));
        }
        return new JsonObject(fields);
    }

    private static @Nullable Object readValue(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> readList(parser);
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT ->
                parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                        ? parser.getBigIntegerValue()
                        : (Object) parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            default -> null;
        };
    }

    private static List<@Nullable Object> readList(JsonParser parser) throws IOException {
        List<@Nullable Object> elements = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(readValue(parser));
        }
        return Collections.unmodifiableList(elements);
    }

    static String write(JsonObject object, boolean hideSecrets) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(out, object, hideSecrets);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void write(JsonGenerator out, @Nullable Object value, boolean hideSecrets) throws IOException {
        if (value instanceof JsonObject object) {
            out.writeStartObject();
            for (String name : object.names()) {
                out.writeFieldName(name);
                // The code of a card is secret, unlike that of a problem.
                boolean hidden = hideSecrets && (SECRETS.contains(name) || (name.equals("code") && object.has("qr")));
                write(out, hidden ? "(hidden)" : object.find(name).orElse(null), hideSecrets);
            }
            out.writeEndObject();
        } else if (value instanceof List<?> list) {
            out.writeStartArray();
            for (Object element : list) {
                write(out, element, hideSecrets);
            }
            out.writeEndArray();
        } else {
            out.writeObject(value);
        }
    }
}
