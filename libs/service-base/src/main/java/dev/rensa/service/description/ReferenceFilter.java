package dev.rensa.service.description;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/**
 * Adds the texts of {@code openapi/*.properties} where no annotation has one. Only the build reads these files.
 *
 * <ul>
 *   <li>{@code Schema.field} describes a field. Words in brackets, such as {@code [final]}, are its known values.
 *   <li>{@code operation.parameter.name} describes a parameter, and {@code operation.field} a field of a form.
 *   <li>{@code operation.description} says more than the summary, and {@code operation.example} is a body of JSON.
 *   <li>{@code *} stands for any schema or operation.
 * </ul>
 */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = ReferenceFilter.PRIORITY)
public final class ReferenceFilter implements OASFilter {
    /** A lower number runs later. */
    public static final int PRIORITY = ContractFilter.AFTER_OTHERS - 1;

    /** Unlike {@code enum}, it lets a generated client read a value of a later release. */
    public static final String KNOWN_VALUES = "x-extensible-enum";

    private static final Pattern VALUE = Pattern.compile("\\[([a-z.-]+)]");

    private final Properties shared = load("shared");
    private final Properties own = load("service");
    private final Set<String> unused = new TreeSet<>(own.stringPropertyNames());

    @Override
    public void filterOpenAPI(OpenAPI document) {
        document.setInfo(OASFactory.createInfo()
                .description(text("info", "description").orElseThrow() + "\n\n" + shared.getProperty("conventions")));
        document.getComponents().getSchemas().forEach(this::describeFields);
        document.getPaths()
                .getPathItems()
                .values()
                .forEach(item -> item.getOperations().values().forEach(this::describe));
        if (!unused.isEmpty()) {
            throw new IllegalStateException("these keys of openapi/service.properties describe nothing: " + unused);
        }
    }

    private void describe(Operation operation) {
        String id = operation.getOperationId();
        if (operation.getDescription() == null) {
            operation.setDescription(text(id, "description").orElse(operation.getSummary() + "."));
        }
        for (Parameter parameter : Objects.requireNonNullElse(operation.getParameters(), List.<Parameter>of())) {
            if (parameter.getDescription() == null) {
                text(id, "parameter." + parameter.getName()).ifPresent(parameter::setDescription);
            }
        }
        if (operation.getRequestBody() != null) {
            Content body = operation.getRequestBody().getContent();
            body.getMediaTypes().values().forEach(type -> describeFields(id, type.getSchema()));
            text(id, "example")
                    .ifPresent(json -> body.getMediaType("application/json").setExample(parse(json)));
        }
    }

    private void describeFields(String owner, Schema schema) {
        if (schema.getProperties() != null) {
            schema.getProperties().forEach((name, field) -> {
                if (field.getDescription() == null) {
                    text(owner, name).ifPresent(text -> describeField(field, text));
                }
            });
        }
    }

    private static void describeField(Schema field, String text) {
        field.setDescription(VALUE.matcher(text).replaceAll("`$1`"));
        List<String> values =
                VALUE.matcher(text).results().map(value -> value.group(1)).toList();
        if (!values.isEmpty()) {
            field.addExtension(KNOWN_VALUES, values);
        }
    }

    private Optional<String> text(String owner, String name) {
        for (String key : List.of(owner + "." + name, "*." + name)) {
            String text = own.getProperty(key, shared.getProperty(key));
            if (text != null) {
                unused.remove(key);
                return Optional.of(text);
            }
        }
        return Optional.empty();
    }

    private static Object parse(String json) {
        try {
            return new ObjectMapper().readValue(json, Object.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an example is not JSON: " + json, e);
        }
    }

    private static Properties load(String name) {
        String file = "openapi/" + name + ".properties";
        InputStream bytes = Thread.currentThread().getContextClassLoader().getResourceAsStream(file);
        try (Reader reader = new InputStreamReader(Objects.requireNonNull(bytes, file), StandardCharsets.UTF_8)) {
            Properties texts = new Properties();
            texts.load(reader);
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
