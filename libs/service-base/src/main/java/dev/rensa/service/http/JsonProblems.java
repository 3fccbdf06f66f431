package dev.rensa.service.http;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.InputCoercionException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes what is wrong with a JSON body. It repeats no values, because a body may contain a mnemonic. */
public final class JsonProblems {

    private static final Set<String> AMOUNTS = Set.of("amount", "fee");
    private static final Set<Class<?>> INTEGERS = Set.of(Long.class, long.class, Integer.class, int.class);
    private static final Set<Class<?>> BOOLEANS = Set.of(Boolean.class, boolean.class);
    private static final int MAX_NAME_LENGTH = 40;

    private JsonProblems() {}

    public static ProblemException of(JsonProcessingException e) {
        String field = e instanceof JsonMappingException mapping ? field(mapping) : "";
        boolean overflow = e.getCause() instanceof InputCoercionException;
        if (overflow && AMOUNTS.contains(field)) {
            return new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE, "the field `" + field + "` exceeds 2^63 - 1 mon");
        }
        String fault = switch (e) {
            case UnrecognizedPropertyException unknown ->
                "the field `" + field + "` is unknown" + validFields(unknown.getKnownPropertyIds());
            case MismatchedInputException _ when field.isEmpty() -> "the body must be one JSON object";
            case MismatchedInputException wrong ->
                "the field `" + field + "` must be " + expected(field, wrong.getTargetType());
            case JsonMappingException _ when overflow -> "the number in the field `" + field + "` is too large";
            case JsonMappingException _ when !field.isEmpty() -> "the field `" + field + "` cannot be read";
            default ->
                String.valueOf(e.getOriginalMessage()).startsWith("Duplicate field")
                        ? "a field is given twice"
                        : "the body is not valid JSON";
        };
        return ProblemException.malformed(fault + place(e.getLocation()) + ": see /q/openapi");
    }

    /** Makes a name from a client safe to repeat in a response. */
    static String printable(String name) {
        String shortened = name.length() > MAX_NAME_LENGTH ? name.substring(0, MAX_NAME_LENGTH) + "…" : name;
        return shortened.replaceAll("[^\\p{Graph}…]", "?");
    }

    private static String validFields(@Nullable Collection<Object> names) {
        return names == null || names.isEmpty()
                ? ""
                : names.stream()
                        .map(String::valueOf)
                        .sorted()
                        .collect(Collectors.joining("`, `", "; valid are `", "`"));
    }

    private static String expected(String field, @Nullable Class<?> type) {
        if (type != null && INTEGERS.contains(type)) {
            return "an integer" + (AMOUNTS.contains(field) ? " of mon, without fraction and without quotes" : "");
        }
        if (type != null && BOOLEANS.contains(type)) {
            return "`true` or `false`";
        }
        return type == String.class ? "a text" : "a value of another type";
    }

    private static String field(JsonMappingException e) {
        return e.getPath().stream()
                .map(JsonMappingException.Reference::getFieldName)
                .filter(Objects::nonNull)
                .map(JsonProblems::printable)
                .collect(Collectors.joining("."));
    }

    /** The line and the column in brackets, after a space; empty if they are unknown. */
    public static String place(@Nullable JsonLocation location) {
        return location == null || location.getLineNr() < 1
                ? ""
                : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
    }
}
