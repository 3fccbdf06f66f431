package dev.rensa.service.http;

import static com.fasterxml.jackson.databind.cfg.CoercionAction.Fail;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.type.LogicalType;
import java.util.List;
import java.util.Set;

/** Configures strict JSON parsing. A typing error or a rounded amount must never be read as a different value. */
public final class StrictJson {

    /** Input that a service accepts although it is not exact. */
    public enum Tolerance {
        /** Fields that the type does not have. */
        UNKNOWN_FIELDS,
        /** {@code "7"} for a number, and {@code "true"} or {@code 1} for a boolean. */
        CONVERTIBLE_SCALARS,
        /** A number or a boolean for a text. */
        SCALARS_AS_TEXT,
        /** A text of spaces for an absent number or boolean. */
        BLANK_AS_NULL
    }

    private StrictJson() {}

    @SuppressWarnings("deprecation") // The mapper is already built, so the builder's settings cannot be used.
    public static void configure(ObjectMapper json, Set<Tolerance> tolerated) {
        json.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .configure(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        !tolerated.contains(Tolerance.UNKNOWN_FIELDS))
                .configure(MapperFeature.ALLOW_COERCION_OF_SCALARS, tolerated.contains(Tolerance.CONVERTIBLE_SCALARS));
        if (!tolerated.contains(Tolerance.BLANK_AS_NULL)) {
            // An empty text would become null, which often means no limit.
            for (LogicalType type : List.of(LogicalType.Integer, LogicalType.Float, LogicalType.Boolean)) {
                json.coercionConfigFor(type)
                        .setAcceptBlankAsEmpty(true)
                        .setCoercion(CoercionInputShape.EmptyString, Fail);
            }
        }
        if (!tolerated.contains(Tolerance.SCALARS_AS_TEXT)) {
            json.coercionConfigFor(LogicalType.Textual)
                    .setCoercion(CoercionInputShape.Integer, Fail)
                    .setCoercion(CoercionInputShape.Float, Fail)
                    .setCoercion(CoercionInputShape.Boolean, Fail);
        }
    }
}
