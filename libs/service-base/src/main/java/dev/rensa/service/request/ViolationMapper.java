package dev.rensa.service.request;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.description.Choices;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemResponses;
import io.quarkus.arc.DefaultBean;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Validator;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.ElementDescriptor;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Answers a request that breaks a constraint with 400. The detail is the name of the Java parameter or field, and what
 * the constraint expects. The body is the parameter named {@code body}.
 */
@Provider
public class ViolationMapper implements ExceptionMapper<ConstraintViolationException> {
    private final Validator validator;
    private final RequestCodes codes;

    ViolationMapper(Validator validator, RequestCodes codes) {
        this.validator = validator;
        this.codes = codes;
    }

    @Produces
    @Singleton
    @DefaultBean
    static RequestCodes defaultCodes() {
        String code = RejectionReason.MALFORMED_REQUEST.code();
        return new RequestCodes(code, code);
    }

    /** Violations have no order. The same request must get the same answer. */
    @Override
    public Response toResponse(ConstraintViolationException e) {
        return ProblemResponses.of(new ProblemException(e.getConstraintViolations().stream()
                .map(this::problem)
                .min(Comparator.comparing(problem -> String.valueOf(problem.detail())))
                .orElseThrow()));
    }

    private Problem problem(ConstraintViolation<?> violation) {
        List<Path.Node> path = new ArrayList<>();
        violation.getPropertyPath().forEach(path::add);
        Optional<String> entry = listEntry(path);
        boolean isEntry = path.removeIf(node -> node.getKind() == ElementKind.CONTAINER_ELEMENT);
        String name = isEntry
                ? entry.orElse(path.getLast().getName())
                : path.getLast().getName();
        if (name.equals("body")) {
            return Problem.of(400, codes.missingBody(), "the body is empty: send what /q/openapi describes");
        }
        String expectation =
                violation.getMessageTemplate().startsWith("{") ? standard(violation, path) : violation.getMessage();
        // A message can begin with another name, such as that of a header.
        boolean hasOwnName = expectation.startsWith("`");
        String detail = hasOwnName ? expectation : "`" + name + "` " + expectation;
        String place = isEntry && !hasOwnName
                ? ""
                : entry.map(it -> " (in `" + it + "`)").orElse("");
        return Problem.of(400, codes.invalid(), detail + place);
    }

    /** The entry of a list that has the fault, such as {@code transfers[1]}. The node after the list's has the index. */
    private static Optional<String> listEntry(List<Path.Node> path) {
        return IntStream.range(1, path.size())
                .filter(i -> path.get(i).getIndex() != null)
                .mapToObj(i -> path.get(i - 1).getName() + "[" + path.get(i).getIndex() + "]")
                .findFirst();
    }

    /** Words for a constraint without a message of its own. */
    private String standard(ConstraintViolation<?> violation, List<Path.Node> path) {
        Object value = violation.getInvalidValue();
        return switch (violation.getConstraintDescriptor().getAnnotation()) {
            case Min _, Max _ ->
                Expectations.number(!(value instanceof Double), constraints(violation, path)) + ", not " + value;
            case NotNull _ -> "is missing";
            case Size size -> Expectations.size(size, value instanceof String ? "characters" : "entries");
            case Pattern pattern
            when !Choices.of(pattern.regexp()).isEmpty() -> Expectations.oneOf(Choices.of(pattern.regexp()));
            default -> violation.getMessage();
        };
    }

    /** All constraints of the parameter or field. */
    private List<Annotation> constraints(ConstraintViolation<?> violation, List<Path.Node> path) {
        BeanDescriptor bean =
                validator.getConstraintsForClass(violation.getLeafBean().getClass());
        Path.Node last = path.getLast();
        ElementDescriptor element = last.getKind() == ElementKind.PARAMETER
                ? bean.getConstraintsForMethod(
                                path.getFirst().getName(),
                                path.getFirst()
                                        .as(Path.MethodNode.class)
                                        .getParameterTypes()
                                        .toArray(Class<?>[]::new))
                        .getParameterDescriptors()
                        .get(last.as(Path.ParameterNode.class).getParameterIndex())
                : bean.getConstraintsForProperty(last.getName());
        return element.getConstraintDescriptors().stream()
                .<Annotation>map(ConstraintDescriptor::getAnnotation)
                .toList();
    }
}
