package dev.rensa.explorer.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.type.LogicalType;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Disables coercion of numbers and booleans: `"60"`, `1.9` and `1` for `true` are rejected. Unknown request fields are
 * rejected too, because a misspelt duration would make a command permanent. Unknown fields in node responses are
 * ignored, because nodes may be newer.
 */
@Singleton
class RequestJson implements ObjectMapperCustomizer {

    private static final List<CoercionInputShape> NOT_NUMBERS =
            List.of(CoercionInputShape.String, CoercionInputShape.EmptyString, CoercionInputShape.Boolean);

    private static final List<CoercionInputShape> NOT_TRUTHS = List.of(
            CoercionInputShape.String,
            CoercionInputShape.EmptyString,
            CoercionInputShape.Integer,
            CoercionInputShape.Float);

    private static final List<CoercionInputShape> NOT_TEXTS =
            List.of(CoercionInputShape.Integer, CoercionInputShape.Float, CoercionInputShape.Boolean);

    @Override
    public void customize(ObjectMapper mapper) {
        mapper.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .addHandler(new UnknownFields());
        refuse(mapper, LogicalType.Integer, NOT_NUMBERS);
        refuse(mapper, LogicalType.Float, NOT_NUMBERS);
        refuse(mapper, LogicalType.Boolean, NOT_TRUTHS);
        refuse(mapper, LogicalType.Textual, NOT_TEXTS);
    }

    private static void refuse(ObjectMapper mapper, LogicalType type, List<CoercionInputShape> shapes) {
        shapes.forEach(shape -> mapper.coercionConfigFor(type).setCoercion(shape, CoercionAction.Fail));
    }

    private static final class UnknownFields extends DeserializationProblemHandler {
        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                @Nullable JsonDeserializer<?> deserializer,
                Object beanOrClass,
                String name)
                throws IOException {
            Class<?> type = beanOrClass instanceof Class<?> named ? named : beanOrClass.getClass();
            if (type.getEnclosingClass() == LabRequests.class) {
                Collection<Object> known = deserializer == null ? null : deserializer.getKnownPropertyNames();
                throw UnrecognizedPropertyException.from(parser, beanOrClass, name, known);
            }
            return false;
        }
    }
}
