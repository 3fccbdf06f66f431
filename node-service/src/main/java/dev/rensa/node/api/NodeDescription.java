package dev.rensa.node.api;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.service.description.CommonErrors;
import dev.rensa.service.description.ContractFilter;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.Paths;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jspecify.annotations.Nullable;

/** Adds to {@code /q/openapi} what holds throughout the node's API, and the rules that annotations cannot express. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class NodeDescription implements OASFilter {
    private static final Map<Integer, String> ERRORS = Map.of(
            400, "The request is invalid, for example `malformed-request` or `invalid-address`",
            403, "`foreign-origin`, and for administrative calls `admin-key-required`",
            404,
                    "`not-found`, `unknown-asset`, and for blocks `below-snapshot-base`: this node has deleted them, or has joined above them",
            406, "`not-acceptable`: `Accept` includes none of the media types",
            409, "The request conflicts with the current state, for example `nonce-too-low` or `lab-off`",
            413, "`body-too-large` or `size-limit`",
            415, "`unsupported-media-type`: the header `Accept` lists the supported types",
            422, "The request breaks a rule of the network, for example `insufficient-funds` or `invalid-signature`",
            429, "The sender has reached a limit of this node: `sender-limit` or `nonce-too-far-ahead`",
            503, "`not-ready` or `storage-failure`: try again later, or use another node");

    /** The only integers that may be negative. */
    private static final Set<String> SIGNED = Set.of("seed", "offsetMillis");

    @Override
    public void filterOpenAPI(OpenAPI document) {
        // The types of the framework's stream of events: what goes over the wire is text.
        document.getComponents().removeSchema("OutboundSseEvent");
        document.getComponents().removeSchema("MediaType");
        document.getComponents().getSchemas().values().stream()
                .map(Schema::getProperties)
                .filter(Objects::nonNull)
                .forEach(fields -> fields.forEach(NodeDescription::describeField));

        Paths paths = document.getPaths();
        paths.getPathItems().values().forEach(item -> item.getOperations().forEach(NodeDescription::describeErrors));

        MediaType mine = json(paths.getPathItem("/mine").getPOST());
        mine.setSchema(ContractFilter.orNull(mine.getSchema()));
    }

    /** A field name has one format throughout the API, unless the field declares another. */
    private static void describeField(String name, Schema field) {
        List<SchemaType> types = Objects.requireNonNullElse(field.getType(), List.of());
        if (types.contains(SchemaType.INTEGER) && field.getMinimum() == null && !SIGNED.contains(name)) {
            field.setMinimum(BigDecimal.ZERO);
        } else if (types.contains(SchemaType.STRING) && field.getPattern() == null) {
            field.setPattern(pattern(name));
        }
    }

    private static @Nullable String pattern(String field) {
        return switch (field) {
            case "id", "hash", "parent", "block", "tip", "transaction", "replaces", "replacedBy" -> "^[0-9a-f]{64}$";
            case "transactionsRoot", "stateRoot", "networkHash", "nodeKey" -> "^[0-9a-f]{64}$";
            case "networkId", "targetBits", "easiestTargetBits", "initialTargetBits" -> "^[0-9a-f]{8}$";
            case "sender", "recipient", "miner" -> TextFormats.WRITTEN_ADDRESS;
            case "work" -> "^[0-9]+$";
            case "header" -> "^[0-9a-f]{320}$";
            case "signature" -> "^[0-9a-fA-F]{128}$";
            default -> null;
        };
    }

    /** A call declares only the statuses that these rules do not give it. */
    private static void describeErrors(PathItem.HttpMethod method, Operation operation) {
        Set<Integer> statuses = new TreeSet<>(List.of(403, 406, 503));
        ERRORS.keySet().stream()
                .filter(status -> operation.getResponses().hasAPIResponse(status.toString()))
                .forEach(statuses::add);
        if (operation.getRequestBody() != null) {
            statuses.addAll(List.of(413, 415));
        }
        if (method != PathItem.HttpMethod.GET || operation.getParameters() != null) {
            statuses.add(400);
        }
        statuses.forEach(status -> CommonErrors.add(operation, status, Objects.requireNonNull(ERRORS.get(status))));
        CommonErrors.addRetryAfter(operation.getResponses().getAPIResponse("503"));
    }

    private static MediaType json(Operation operation) {
        return operation.getRequestBody().getContent().getMediaType("application/json");
    }
}
