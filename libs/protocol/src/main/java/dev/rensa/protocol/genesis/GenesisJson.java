package dev.rensa.protocol.genesis;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the JSON of a {@link GenesisDocument}. There are no defaults, because a default could create a
 * different network. Every error names the line.
 */
final class GenesisJson {

    /** Quoted numbers are accepted, because they are unambiguous. An empty string is not a number. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .withCoercionConfig(
                    LogicalType.Integer,
                    config -> config.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    private GenesisJson() {}

    static String write(GenesisDocument document) {
        try {
            return JSON.writeValueAsString(document);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not write the genesis as JSON", e);
        }
    }

    static GenesisDocument read(String json) {
        try (JsonParser fields = JSON.createParser(json)) {
            GenesisFields.check(fields);
            GenesisDocument document = JSON.readValue(json, GenesisDocument.class);
            if (document == null) {
                throw new InvalidGenesisException("the document is null, not a JSON object");
            }
            return document;
        } catch (JsonProcessingException e) {
            throw new InvalidGenesisException(line(e) + sentence(e));
        } catch (IOException e) {
            throw new IllegalStateException("could not read from a string", e);
        }
    }

    /** Adds the line of the invalid value to an error. */
    static InvalidGenesisException withLine(String json, InvalidGenesisException e) {
        String pointer = e.pointer();
        int line = pointer == null ? 0 : lineOf(json, JsonPointer.compile(pointer));
        return line == 0 ? e : new InvalidGenesisException(pointer, "line " + line + ": " + e.getMessage());
    }

    private static int lineOf(String json, JsonPointer pointer) {
        try (JsonParser parser = JSON.createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token != JsonToken.FIELD_NAME
                        && parser.getParsingContext().pathAsPointer().equals(pointer)) {
                    return parser.currentTokenLocation().getLineNr();
                }
            }
            return 0;
        } catch (IOException e) {
            throw new IllegalStateException("could not parse the document a second time", e);
        }
    }

    private static String line(JsonProcessingException e) {
        return e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ";
    }

    private static String sentence(JsonProcessingException e) {
        return switch (e) {
            case MismatchedInputException mismatched -> mismatched(mismatched);
            case JsonMappingException mapping
            when mapping.getCause() instanceof InputCoercionException -> name(mapping) + " is too large a number";
            default -> "the document is not valid JSON: " + e.getOriginalMessage();
        };
    }

    private static String mismatched(MismatchedInputException e) {
        Class<?> type = e.getTargetType();
        if (e.getPath().isEmpty()) {
            return "a genesis must be a single JSON object";
        }
        if (type == long.class || type == int.class || type == Integer.class) {
            return name(e) + " must be a whole number";
        }
        if (type == String.class) {
            return name(e) + " must be a string";
        }
        if (type != null && List.class.isAssignableFrom(type)) {
            return name(e) + " must be a list";
        }
        return name(e) + " must be an object with `address` and `amount`";
    }

    /** Such as {@code `allocations[2].amount`}. */
    private static String name(JsonMappingException e) {
        StringBuilder name = new StringBuilder();
        for (JsonMappingException.Reference step : e.getPath()) {
            @Nullable String field = step.getFieldName();
            if (field == null) {
                name.append('[').append(step.getIndex()).append(']');
            } else {
                name.append(name.isEmpty() ? "" : ".").append(field);
            }
        }
        return "`" + name + "`";
    }
}
