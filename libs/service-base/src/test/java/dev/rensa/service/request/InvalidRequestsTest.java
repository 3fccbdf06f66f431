package dev.rensa.service.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rensa.protocol.api.Problem;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Valid;
import jakarta.validation.Validation;
import jakarta.validation.Validator;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.ext.ParamConverter;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvalidRequestsTest {
    private static final Validator VALIDATOR =
            Validation.buildDefaultValidatorFactory().getValidator();
    private static final RequestCodes CODES = new RequestCodes("wrong", "no-body");

    record Body(
            @Size(min = 8, max = 9) String secret,
            @Pattern(regexp = "a|b|c") String kind,
            @Min(0) long count) {}

    static class Resource {
        public void call(@QueryParam("limit") @Min(1) @Max(100) int limit, @NotNull @Valid Body body) {}
    }

    @Test
    void shouldStateBothBoundsOfANumber() throws NoSuchMethodException {
        assertThat(problem(101, new Body("12345678", "a", 0)))
                .isEqualTo(Problem.of(400, "wrong", "`limit` must be a whole number from 1 to 100, not 101"));
        assertThat(problem(1, new Body("12345678", "a", -1)).detail())
                .isEqualTo("`count` must be a whole number from 0 upwards, not -1");
    }

    @Test
    void shouldNameAFieldWithoutRepeatingItsText() throws NoSuchMethodException {
        assertThat(problem(1, new Body("hunter2", "a", 0)).detail()).isEqualTo("`secret` must have 8 to 9 characters");
        assertThat(problem(1, new Body("12345678", "ab", 0)).detail()).isEqualTo("`kind` must be `a`, `b` or `c`");
    }

    @Test
    void shouldGiveAMissingBodyItsOwnCode() throws NoSuchMethodException {
        assertThat(problem(1, null).code()).isEqualTo("no-body");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "+1", "1.0", "\uff15", "2147483648"})
    void shouldRefuseATextThatIsNoWholeNumber(String text) throws NoSuchMethodException {
        ParamConverter<Integer> converter = Objects.requireNonNull(
                new StrictParameters(CODES).getConverter(int.class, int.class, call().getParameterAnnotations()[0]));

        WebApplicationException refusal =
                catchThrowableOfType(WebApplicationException.class, () -> converter.fromString(text));

        assertThat(refusal.getResponse().getEntity())
                .isEqualTo(Problem.of(400, "wrong", "`limit` must be a whole number from 1 to 100"));
    }

    private static Problem problem(int limit, @Nullable Body body) throws NoSuchMethodException {
        var violations =
                VALIDATOR.forExecutables().validateParameters(new Resource(), call(), new Object[] {limit, body});
        return (Problem) new ViolationMapper(VALIDATOR, CODES)
                .toResponse(new ConstraintViolationException(violations))
                .getEntity();
    }

    private static Method call() throws NoSuchMethodException {
        return Resource.class.getMethod("call", int.class, Body.class);
    }
}
