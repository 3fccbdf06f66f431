package dev.rensa.service.description;

import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.List;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.jboss.jandex.IndexView;

/** Lets one annotation say what the scanner would need nested annotations for. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = AnnotationFilter.BEFORE_OTHERS)
public final class AnnotationFilter implements OASFilter {
    static final int BEFORE_OTHERS = 100;

    static final String SCHEMA = "org.eclipse.microprofile.openapi.annotations.media.Schema";

    private final IndexView index;

    /** The build passes the classes that it has indexed. */
    public AnnotationFilter(IndexView index) {
        this.index = index;
    }

    /** The scanner takes a shared annotation for a type, because it has a schema annotation. */
    @Override
    public void filterOpenAPI(OpenAPI document) {
        index.getKnownClasses().stream()
                .filter(type -> type.isAnnotation() && type.hasDeclaredAnnotation(SCHEMA))
                .forEach(type -> document.getComponents().removeSchema(type.simpleName()));
    }

    /** The pattern of a list applies to its items, and {@link Choices} are an enumeration. */
    @Override
    public Schema filterSchema(Schema schema) {
        List<String> words = Choices.of(schema.getPattern());
        if (schema.getItems() != null && schema.getPattern() != null) {
            schema.getItems().setPattern(schema.getPattern());
            schema.setPattern(null);
        } else if (!words.isEmpty()) {
            schema.pattern(null).setEnumeration(List.copyOf(words));
        }
        return schema;
    }

    /** A schema annotation also describes its parameter, because only such annotations can be shared. */
    @Override
    public Parameter filterParameter(Parameter parameter) {
        Schema schema = parameter.getSchema();
        if (schema.getDescription() != null) {
            parameter.setDescription(schema.getDescription());
            schema.setDescription(null);
        }
        if (schema.getExamples() != null) {
            parameter.setExample(schema.getExamples().getFirst());
            schema.setExamples(null);
        }
        return parameter;
    }
}
