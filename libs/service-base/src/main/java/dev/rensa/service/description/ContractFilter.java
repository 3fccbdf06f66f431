package dev.rensa.service.description;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.rensa.protocol.api.route.Administrative;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.service.http.NullRefusal;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.security.SecurityScheme;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.RecordComponentInfo;
import org.jspecify.annotations.Nullable;

/**
 * Adds to {@code /q/openapi} the information that the scanner misses: which fields a request or an answer always has,
 * which of them may be null, the form of an event, and the problem document as the schema of every error. Records
 * declare this with {@link Nullable} and {@link JsonInclude}.
 */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = ContractFilter.AFTER_OTHERS)
public final class ContractFilter implements OASFilter {

    /** Below the default of 1: the filters that describe parameters, fields and statuses come first. */
    static final int AFTER_OTHERS = 0;

    private static final String OURS = "dev.rensa.";
    private static final String PROBLEM = "Problem";
    private static final String ADMIN_KEY = "AdminKey";
    private static final String PROBLEM_TYPE = "application/problem+json";
    private static final String EVENTS_TYPE = "text/event-stream";
    private static final String REFERENCE = "#/components/schemas/";
    private static final DotName NULLABLE = DotName.createSimple(Nullable.class);
    private static final DotName INCLUSION = DotName.createSimple(JsonInclude.class);
    private static final DotName RENAMED = DotName.createSimple(JsonProperty.class);
    private static final DotName IGNORED = DotName.createSimple(JsonIgnoreProperties.class);

    private final IndexView index;
    private final Map<String, List<ClassInfo>> records;

    /** The build passes the classes that it has indexed. */
    public ContractFilter(IndexView index) {
        this.index = index;
        this.records = index.getKnownClasses().stream()
                .filter(type -> type.isRecord() && type.name().toString().startsWith(OURS))
                .collect(Collectors.groupingBy(ContractFilter::schemaName));
    }

    @Override
    public void filterOpenAPI(OpenAPI document) {
        if (document.getComponents() == null) {
            document.setComponents(OASFactory.createComponents());
        }
        List<Operation> operations = document.getPaths().getPathItems().values().stream()
                .flatMap(item -> item.getOperations().values().stream())
                .toList();
        Map<String, Schema> schemas =
                Objects.requireNonNullElse(document.getComponents().getSchemas(), Map.of());
        Set<String> requests = reachable(operations, schemas);
        schemas.forEach((name, schema) ->
                recordOf(name, schema).ifPresent(type -> describe(schema, type, requests.contains(name))));
        document.getComponents().addSchema(PROBLEM, ProblemSchema.of(index));
        operations.forEach(ContractFilter::describeErrors);
        operations.forEach(ContractFilter::describeEvents);
        operations.forEach(ContractFilter::putTheUsualFirst);
        describeSecurity(document, operations);
        // A fixed address would be wrong behind a forwarded port.
        document.setServers(List.of(OASFactory.createServer().url("/")));
    }

    /** Generators use the first media type of a body, and ask for the first one among the responses. */
    private static void putTheUsualFirst(Operation operation) {
        var responses = OASFactory.createAPIResponses();
        new TreeMap<>(operation.getResponses().getAPIResponses()).forEach(responses::addAPIResponse);
        operation.setResponses(responses);
        if (operation.getRequestBody() != null) {
            Content sorted = OASFactory.createContent();
            operation.getRequestBody().getContent().getMediaTypes().entrySet().stream()
                    .sorted(Comparator.comparing(type -> !type.getKey().equals("application/json")))
                    .forEach(type -> sorted.addMediaType(type.getKey(), type.getValue()));
            operation.getRequestBody().setContent(sorted);
        }
    }

    /** A call without roles is public, unless it is administrative. An operation's id is the name of its method. */
    private void describeSecurity(OpenAPI document, List<Operation> operations) {
        Set<String> administrative = index.getAnnotations(Administrative.class).stream()
                .map(mark -> mark.target().asMethod().name())
                .collect(Collectors.toSet());
        document.setSecurity(List.of(OASFactory.createSecurityRequirement()));
        for (Operation operation : operations) {
            if (operation.getSecurity() == null && administrative.contains(operation.getOperationId())) {
                operation.addSecurityRequirement(
                        OASFactory.createSecurityRequirement().addScheme(ADMIN_KEY));
                // Local calls need no key while none is set.
                operation.addSecurityRequirement(OASFactory.createSecurityRequirement());
                document.getComponents()
                        .addSecurityScheme(
                                ADMIN_KEY,
                                OASFactory.createSecurityScheme()
                                        .type(SecurityScheme.Type.APIKEY)
                                        .in(SecurityScheme.In.HEADER)
                                        .name(NodeApi.ADMIN_KEY_HEADER)
                                        .description("The admin key. If none is set, direct local calls need none"));
            }
        }
    }

    /** Names of the schemas that requests consist of. */
    private static Set<String> reachable(Collection<Operation> operations, Map<String, Schema> schemas) {
        Deque<Schema> open = new ArrayDeque<>();
        operations.stream()
                .map(Operation::getRequestBody)
                .filter(body -> body != null && body.getContent() != null)
                .flatMap(body -> body.getContent().getMediaTypes().values().stream())
                .map(type -> type.getSchema())
                .filter(Objects::nonNull)
                .forEach(open::add);
        Set<String> names = new HashSet<>();
        while (!open.isEmpty()) {
            Schema schema = open.remove();
            if (schema.getRef() != null) {
                String name = schema.getRef().substring(schema.getRef().lastIndexOf('/') + 1);
                if (names.add(name) && schemas.get(name) != null) {
                    open.add(schemas.get(name));
                }
            }
            Stream.ofNullable(schema.getItems()).forEach(open::add);
            Stream.ofNullable(schema.getProperties()).map(Map::values).forEach(open::addAll);
            Stream.ofNullable(schema.getOneOf()).forEach(open::addAll);
        }
        return names;
    }

    /** The scanner names a schema by its record, with a number where two records have one name. */
    private Optional<ClassInfo> recordOf(String name, Schema schema) {
        if (schema.getProperties() == null) {
            return Optional.empty();
        }
        Set<String> properties = schema.getProperties().keySet();
        return Stream.of(name, name.replaceAll("\\d+$", ""))
                .flatMap(simple -> records.getOrDefault(simple, List.of()).stream())
                .filter(type -> type.recordComponents().stream()
                        .map(ContractFilter::jsonName)
                        .collect(Collectors.toSet())
                        .containsAll(properties))
                .findFirst();
    }

    /** A request may leave out what may be null, and may write null instead; it has no fields that are not known. */
    private static void describe(Schema schema, ClassInfo type, boolean request) {
        Set<String> required = new HashSet<>(Objects.requireNonNullElse(schema.getRequired(), List.of()));
        for (RecordComponentInfo component : type.recordComponents()) {
            String name = jsonName(component);
            Schema property = schema.getProperties().get(name);
            if (property == null) {
                continue;
            }
            boolean nullable = component.type().hasAnnotation(NULLABLE);
            if (!request && property.getEnumeration() != null) {
                // A generated client would fail on a value of a later release.
                property.addExtension(ReferenceFilter.KNOWN_VALUES, List.copyOf(property.getEnumeration()));
                property.setEnumeration(null);
            }
            if (!nullable || (!request && !omitsNull(component))) {
                required.add(name);
            }
            if (nullable && (request ? !required.contains(name) && !refusesNull(component) : !omitsNull(component))) {
                schema.addProperty(name, orNull(property));
            }
        }
        if (!required.isEmpty()) {
            schema.setRequired(required.stream().sorted().toList());
        }
        if (request && !type.hasDeclaredAnnotation(IGNORED)) {
            schema.setAdditionalPropertiesSchema(OASFactory.createSchema().booleanSchema(false));
        }
    }

    private static String jsonName(RecordComponentInfo component) {
        AnnotationInstance renamed = field(component).declaredAnnotation(RENAMED);
        return renamed == null ? component.name() : renamed.value().asString();
    }

    private static boolean refusesNull(RecordComponentInfo component) {
        AnnotationInstance reader = field(component).declaredAnnotation(JsonDeserialize.class.getName());
        AnnotationValue type = reader == null ? null : reader.value("using");
        return type != null && type.asClass().name().equals(DotName.createSimple(NullRefusal.class));
    }

    /** By an annotation of the component, or of its record. */
    private static boolean omitsNull(RecordComponentInfo component) {
        AnnotationInstance own = field(component).declaredAnnotation(INCLUSION);
        AnnotationInstance inclusion = own == null ? component.declaringClass().declaredAnnotation(INCLUSION) : own;
        AnnotationValue value = inclusion == null ? null : inclusion.value();
        return value != null && !value.asEnum().equals(JsonInclude.Include.ALWAYS.name());
    }

    /** Where the compiler puts what Jackson reads of a component. */
    private static FieldInfo field(RecordComponentInfo component) {
        return component.declaringClass().field(component.name());
    }

    /** Enumerations are handled separately, because the document writer omits null from them. */
    public static Schema orNull(Schema property) {
        if (property.getRef() != null || property.getType() == null || property.getEnumeration() != null) {
            return OASFactory.createSchema()
                    .addOneOf(property)
                    .addOneOf(OASFactory.createSchema().addType(Schema.SchemaType.NULL));
        }
        List<Schema.SchemaType> types = new ArrayList<>(property.getType());
        if (!types.contains(Schema.SchemaType.NULL)) {
            types.add(Schema.SchemaType.NULL);
        }
        property.setType(types);
        return property;
    }

    private static void describeErrors(Operation operation) {
        Content content = OASFactory.createContent()
                .addMediaType(
                        PROBLEM_TYPE,
                        OASFactory.createMediaType()
                                .schema(OASFactory.createSchema().ref(REFERENCE + PROBLEM)));
        Map<String, APIResponse> responses = operation.getResponses().getAPIResponses();
        responses.forEach((status, response) -> {
            if ((status.startsWith("4") || status.startsWith("5")) && response.getContent() == null) {
                response.setContent(content);
            }
        });
        operation
                .getResponses()
                .addAPIResponse(
                        "default",
                        OASFactory.createAPIResponse()
                                .description("A problem document (RFC 9457); `code` is the machine-readable reason")
                                .content(content));
    }

    /** OpenAPI 3.1 cannot describe stream items, so tools treat the response schema as the schema of one event. */
    private static void describeEvents(Operation operation) {
        operation.getResponses().getAPIResponses().values().stream()
                .map(APIResponse::getContent)
                .filter(Objects::nonNull)
                .map(content -> content.getMediaType(EVENTS_TYPE))
                .filter(Objects::nonNull)
                .forEach(stream -> stream.setSchema(event(stream.getSchema())));
    }

    private static Schema event(Schema data) {
        data.addAnyOf(OASFactory.createSchema()
                .addType(Schema.SchemaType.OBJECT)
                .maxProperties(0)
                .description("The data of the event `position`"));
        return OASFactory.createSchema()
                .addType(Schema.SchemaType.OBJECT)
                .description("A server-sent event")
                .addProperty("event", text("The name of the event"))
                .addProperty("id", text("The event id, for the header `Last-Event-ID`"))
                .addProperty(
                        "data",
                        text("JSON").contentMediaType("application/json").contentSchema(data))
                .required(List.of("data", "event", "id"));
    }

    private static Schema text(String description) {
        return OASFactory.createSchema().addType(Schema.SchemaType.STRING).description(description);
    }

    private static String schemaName(ClassInfo type) {
        AnnotationInstance schema = type.declaredAnnotation(AnnotationFilter.SCHEMA);
        AnnotationValue name = schema == null ? null : schema.value("name");
        return name == null ? type.simpleName() : name.asString();
    }
}
