package dev.rensa.wallet.api.common;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import dev.rensa.service.http.JsonProblems;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Rejects U+0000 in paths, queries and bodies. PostgreSQL cannot store it, and both databases must accept the same
 * data.
 */
@Singleton
public class PlainText {

    /** The error message for text that contains U+0000. */
    static final String FORBIDDEN = "must not contain the character U+0000";

    /** Runs after the request limits and before the body is read. */
    private static final int BEFORE_READING = 900;

    void install(@Observes Filters filters) {
        filters.register(PlainText::check, BEFORE_READING);
    }

    /** Whether a text contains U+0000. */
    static boolean isForbidden(String text) {
        return text.indexOf('\0') >= 0;
    }

    private static void check(RoutingContext request) {
        if (request.request().uri().contains("%00")) {
            ProblemResponses.send(request, ProblemException.malformed("the path or query " + FORBIDDEN));
        } else {
            request.next();
        }
    }

    /** Deserialises JSON strings. */
    public static final class Reader extends StdScalarDeserializer<String> {

        @Serial
        private static final long serialVersionUID = 1L;

        public Reader() {
            super(String.class);
        }

        @Override
        public @Nullable String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            String text = StringDeserializer.instance.deserialize(parser, context);
            if (text != null && isForbidden(text)) {
                String field = parser.currentName();
                throw ProblemException.malformed((field == null ? "a text " : "the field `" + field + "` ")
                        + FORBIDDEN
                        + JsonProblems.place(parser.currentTokenLocation()));
            }
            return text;
        }
    }
}
