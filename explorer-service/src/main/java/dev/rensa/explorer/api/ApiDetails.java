package dev.rensa.explorer.api;

import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/** Adds the common path parameter formats and errors to the OpenAPI document. */
@OpenApiFilter(value = OpenApiFilter.RunStage.BUILD, priority = ApiDetails.BEFORE_OTHERS)
public final class ApiDetails implements OASFilter {

    /** Filters of a higher priority come first; others complete the errors that are named here. */
    static final int BEFORE_OTHERS = 100;

    private static final Map<String, Supplier<Schema>> NAMES = Map.of(
            "hash", ApiDetails::hash,
            "id", ApiDetails::hash,
            "last", ApiDetails::hash,
            "address", () -> text("^([a-z]{1,16}1[ac-hj-np-z02-9]{59}|[A-Z]{1,16}1[AC-HJ-NP-Z02-9]{59})$"),
            "height", () -> count("int64", Inputs.MAX_HEIGHT),
            "startHeight", () -> count("int64", Inputs.MAX_HEIGHT),
            "start", () -> count("int32", Inputs.MAX_POSITION));

    private static final String KEY = "^[0-9a-f]{64}$";

    /** Formats of query parameters. */
    private static final Map<String, String> PATTERNS = Map.of(
            "/api/address/{address}/history after", "^[0-9]{1,18}$",
            "/api/reorganisations after", "^[0-9]{1,18}-[0-9a-f]{64}$",
            "/api/replay after", "^[0-9]{1,18}-[0-9]{1,18}$",
            "/api/lab/odds attackers", "^[0-9a-f]{64}(,[0-9a-f]{64})*$",
            "/api/events types", listOf(EventsResource.TYPES));

    /** Requests that name nodes by their keys. */
    private static final Set<String> LAB_REQUESTS =
            Set.of("BehaviourOrder", "LinkRequest", "MiningRequest", "SplitRequest", "StoryRequest");

    @Override
    public void filterOpenAPI(OpenAPI document) {
        document.getComponents().getSchemas().forEach((name, schema) -> {
            if (LAB_REQUESTS.contains(name)) {
                schema.getProperties().values().forEach(ApiDetails::completeKeys);
            }
        });
        document.getPaths()
                .getPathItems()
                .forEach((path, item) ->
                        item.getOperations().forEach((method, operation) -> complete(path, method, operation)));
    }

    private static void complete(String path, PathItem.HttpMethod method, Operation operation) {
        boolean asks = operation.getParameters() != null || operation.getRequestBody() != null;
        if (operation.getParameters() != null) {
            operation.getParameters().forEach(parameter -> complete(path, parameter));
        }
        if (asks) {
            fails(operation, 400, "A parameter or the body is invalid; `detail` says which.");
        }
        if (path.contains("{") && !path.endsWith("{address}")) {
            fails(operation, 404, "The resource was not found.");
        }
        if (path.equals("/api/validators")) {
            fails(operation, 404, "Blocks are mined on this network: it has no validators.");
        }
        if (path.startsWith("/api/lab/story") && operation.getRequestBody() == null) {
            fails(operation, 404, "No story has been started.");
        }
        boolean changes = method != PathItem.HttpMethod.GET;
        if (changes && !path.equals("/api/tx")) {
            fails(operation, 403, "The caller may not use administrative operations.");
        }
        if (path.equals("/api/tx")) {
            fails(operation, 409, "The node already has this transaction or a conflicting one.");
            fails(operation, 422, "The transaction violates a rule of the network.");
            fails(operation, 429, "The sender has too many waiting transactions.");
        }
        if (method == PathItem.HttpMethod.POST && path.equals("/api/traffic")) {
            fails(operation, 409, "This network has no test coins.");
        }
        if (changes && path.startsWith("/api/lab")) {
            fails(operation, 409, "The command conflicts with the current state.");
        }
        if (operation.getRequestBody() != null) {
            fails(operation, 413, "The body is too large.");
            fails(operation, 415, "This path does not support the media type of the body.");
        }
        fails(operation, 406, "This path cannot respond with a media type in the Accept header.");
        fails(operation, 503, "The nodes or the index are unavailable: try again later.");
    }

    private static void complete(String path, Parameter parameter) {
        if (parameter.getIn() == Parameter.In.PATH && NAMES.containsKey(parameter.getName())) {
            parameter.setSchema(NAMES.get(parameter.getName()).get());
        }
        String pattern = PATTERNS.get(path + " " + parameter.getName());
        if (pattern != null) {
            parameter.getSchema().setPattern(pattern);
        }
    }

    private static void completeKeys(Schema property) {
        if (property.getItems() != null) {
            property.setItems(text(KEY));
        } else if (property.getType().contains(SchemaType.STRING) && property.getEnumeration() == null) {
            property.setPattern(KEY);
        }
    }

    private static String listOf(Collection<String> names) {
        String one = names.stream().sorted().collect(Collectors.joining("|", "(", ")"));
        return "^" + one + "(," + one + ")*$";
    }

    private static void fails(Operation operation, int status, String description) {
        String code = Integer.toString(status);
        if (!operation.getResponses().hasAPIResponse(code)) {
            operation
                    .getResponses()
                    .addAPIResponse(code, OASFactory.createAPIResponse().description(description));
        }
    }

    private static Schema hash() {
        return text("^[0-9a-fA-F]{64}$");
    }

    private static Schema text(String pattern) {
        return OASFactory.createSchema().addType(SchemaType.STRING).pattern(pattern);
    }

    private static Schema count(String format, long most) {
        return OASFactory.createSchema()
                .addType(SchemaType.INTEGER)
                .format(format)
                .minimum(BigDecimal.ZERO)
                .maximum(BigDecimal.valueOf(most));
    }
}
