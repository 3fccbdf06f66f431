package dev.rensa.explorer.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.rensa.protocol.api.Problem;
import java.util.Objects;
import java.util.stream.Collectors;

/** Says which field of a body cannot be read. */
final class JsonProblem {

    private static final int BAD_REQUEST = 400;

    private JsonProblem() {}

    static Problem of(JsonProcessingException failure) {
        return Problem.of(BAD_REQUEST, "invalid-body", detail(failure));
    }

    private static String detail(JsonProcessingException failure) {
        String place = failure.getLocation() == null
                ? ""
                : " (line " + failure.getLocation().getLineNr() + ", column "
                        + failure.getLocation().getColumnNr() + ")";
        if (failure instanceof UnrecognizedPropertyException unknown) {
            return "The body has a field " + Inputs.quote(unknown.getPropertyName()) + " that this call does not know"
                    + place + "; /q/openapi lists the fields.";
        }
        if (failure instanceof JsonMappingException mapping
                && !mapping.getPath().isEmpty()) {
            String field = mapping.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            return "The field " + Inputs.quote(field) + " has a value of the wrong type" + place
                    + "; /q/openapi lists the types.";
        }
        return "The body is not the JSON object that is expected here" + place + "; /q/openapi shows it.";
    }
}
