package dev.rensa.service.request;

import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.ext.ParamConverter;
import java.util.function.Function;

/** Reads a parameter with a function that throws a {@link ProblemException} for an invalid text. */
public record TextConverter<T>(Function<String, ?> parser) implements ParamConverter<T> {
    @Override
    @SuppressWarnings("unchecked") // The provider chooses the parser by the type.
    public T fromString(String text) {
        try {
            return (T) parser.apply(text);
        } catch (ProblemException e) {
            // Jakarta REST answers any other exception of a converter with 404.
            throw new WebApplicationException(ProblemResponses.of(e));
        }
    }

    @Override
    public String toString(T value) {
        return String.valueOf(value);
    }
}
