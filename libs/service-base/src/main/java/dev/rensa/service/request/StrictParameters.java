package dev.rensa.service.request;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.http.ProblemException;
import jakarta.ws.rs.ConstrainedTo;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.RuntimeType;
import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts numbers and booleans in paths and queries. Jakarta REST would accept {@code NaN} and digits of other scripts,
 * and would read any text other than {@code true} as false.
 */
@Provider
@ConstrainedTo(RuntimeType.SERVER)
public class StrictParameters implements ParamConverterProvider {
    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,19}");
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{0,3}\\.?[0-9]{1,30}([eE]-?[0-9]{1,3})?");
    private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false");

    private final RequestCodes codes;

    StrictParameters(RequestCodes codes) {
        this.codes = codes;
    }

    @Override
    public <T> @Nullable ParamConverter<T> getConverter(Class<T> type, Type generic, Annotation[] annotations) {
        List<Annotation> declared = annotations == null ? List.of() : List.of(annotations);
        if (type == int.class || type == Integer.class) {
            return converter(WHOLE, Integer::valueOf, declared, Expectations.number(true, declared));
        }
        if (type == long.class || type == Long.class) {
            return converter(WHOLE, Long::valueOf, declared, Expectations.number(true, declared));
        }
        if (type == double.class || type == Double.class) {
            return converter(DECIMAL, Double::valueOf, declared, Expectations.number(false, declared));
        }
        return type == boolean.class || type == Boolean.class
                ? converter(BOOLEAN, Boolean::valueOf, declared, "must be `true` or `false`")
                : null;
    }

    private <T> ParamConverter<T> converter(
            Pattern form, Function<String, ?> parser, List<Annotation> declared, String expectation) {
        return new TextConverter<>(text -> {
            try {
                if (form.matcher(text).matches()) {
                    return parser.apply(text);
                }
            } catch (NumberFormatException e) {
                // A number that overflows is refused like any other invalid text.
            }
            throw new ProblemException(Problem.of(400, codes.invalid(), name(declared) + " " + expectation));
        });
    }

    /** Quarkus does not pass the annotations that a resource inherits from an interface. */
    private static String name(List<Annotation> declared) {
        for (Annotation annotation : declared) {
            if (annotation instanceof QueryParam query) {
                return "`" + query.value() + "`";
            }
            if (annotation instanceof PathParam path) {
                return "`" + path.value() + "`";
            }
        }
        return "a parameter";
    }
}
