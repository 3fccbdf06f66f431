package dev.rensa.wallet.api;

import dev.rensa.service.description.ContractFilter;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Payout;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.security.SecurityRequirement;
import org.eclipse.microprofile.openapi.models.security.SecurityScheme;

/**
 * Adds the common parameters, credentials and statuses to {@code /q/openapi}. Resources take parameters as strings to
 * give precise error messages, so the real types are declared here.
 */
@OpenApiFilter(value = OpenApiFilter.RunStage.BUILD, priority = ApiDescription.BEFORE_THE_CONTRACT)
public final class ApiDescription implements OASFilter {

    /** Statuses get their schema by {@link ContractFilter}, which runs later. */
    static final int BEFORE_THE_CONTRACT = 10;

    /** An address of any network, in lower or upper case. A pattern cannot verify the checksum. */
    static final String ADDRESS = "^([a-z]{1,16}1[ac-hj-np-z02-9]{59}|[A-Z]{1,16}1[AC-HJ-NP-Z02-9]{59})$";

    /** The address of the development network's faucet, so that accidental payments are not lost. */
    static final String EXAMPLE_ADDRESS = "rns1p5az389tn2d5l9mxleq5upam5az80zvpaledj7pxm42es556alhtqd0av5m";

    /** A display name has a visible character and no control character. */
    static final String NAME = "^[^\\x00-\\x1f\\x7f-\\x9f]*[^\\x00-\\x20\\x7f-\\xa0][^\\x00-\\x1f\\x7f-\\x9f]*$";

    private static final String API_KEY = "ApiKey";
    private static final String TOKEN = "Token";

    /** Parameters by name, or by operation and name if the operation gives the name another meaning. */
    private static final Map<String, Parameter> PARAMETERS = Map.ofEntries(
            Map.entry("limit", parameter("Maximum number of entries per page", integer(1, 1000))),
            Map.entry(
                    "GET /wallets/{id}/payouts limit",
                    parameter("Maximum number of entries per page", integer(1, 100))),
            Map.entry("offset", parameter("Number of entries to skip", integer(0, Integer.MAX_VALUE))),
            Map.entry("from", parameter("Number of the first line, counted from 0", integer(0, Payout.MAX_LINES))),
            Map.entry("account", parameter("Index of an account", integer(0, Wallet.MAX_ACCOUNTS - 1))),
            Map.entry("index", parameter("Index of an account", integer(0, Wallet.MAX_ACCOUNTS - 1))),
            Map.entry("before", parameter("`next` of the previous page", text(1))),
            Map.entry("after", parameter("The last id that was seen", text(1))),
            Map.entry(
                    "types",
                    parameter(
                            "Comma-separated event types to include",
                            text(1).pattern(types()).addExample("received.final,transfer.failed"))),
            Map.entry(
                    "GET /webhooks/{webhookId}/deliveries after",
                    parameter("`next` of the previous page", integer(0, WebhookResource.MAX_SEQUENCE))),
            Map.entry("GET /approvals state", parameter("Filter by state", oneOf(ApprovalResource.STATES))),
            Map.entry(
                    "GET /webhooks/{webhookId}/deliveries state",
                    parameter("Filter by state; the default is `waiting`", oneOf(WebhookResource.STATES))),
            Map.entry("address", parameter("An address of this network", text(1).pattern(ADDRESS))),
            Map.entry(
                    "name",
                    parameter(
                            "A display name",
                            text(1).maxLength(Contact.MAX_NAME_LENGTH).pattern(NAME))),
            Map.entry(
                    WalletTransferResource.IDEMPOTENCY_KEY,
                    parameter(
                            "Identifies the request. Repeating it with the same key returns the first response and "
                                    + "does not pay again",
                            text(1).pattern("^[!-~]{1,255}$"))));

    /** Statuses that every operation may answer with. */
    private static final Map<String, String> EVERYWHERE = Map.of(
            "400", "malformed-request",
            "401", "credentials-required or credentials-refused",
            "403", "role-missing, loopback-only or foreign-origin",
            "406", "not-acceptable",
            "429", "too-many-requests",
            "500", "internal-error or storage-failure",
            "503", "busy or no-node");

    private static final Map<String, String> WITH_BODY =
            Map.of("413", "body-too-large", "415", "unsupported-media-type");

    @Override
    public void filterOpenAPI(OpenAPI description) {
        description.getComponents().setSecuritySchemes(Map.of(API_KEY, apiKey(), TOKEN, token()));
        description.getPaths().getPathItems().forEach(ApiDescription::describe);
        RequestRules.describe(description.getComponents().getSchemas());
    }

    private static void describe(String path, PathItem item) {
        item.getOperations().forEach((method, operation) -> {
            String name = method + " " + path;
            if (operation.getParameters() != null) {
                operation.getParameters().forEach(parameter -> describe(name, parameter));
            }
            describeBody(operation);
            describeStatuses(path, operation);
            describeRoles(operation);
            operation.getResponses().getAPIResponses().values().forEach(answer -> describe(answer.getContent()));
        });
    }

    private static void describe(String operation, Parameter parameter) {
        Parameter known =
                PARAMETERS.getOrDefault(operation + " " + parameter.getName(), PARAMETERS.get(parameter.getName()));
        if (known != null) {
            parameter.setSchema(known.getSchema());
            parameter.setDescription(known.getDescription());
        }
        RequestRules.describeText(
                parameter.getSchema(),
                parameter.getIn() == Parameter.In.QUERY ? RequestRules.NOT_BLANK : RequestRules.PLAIN);
        if (operation.equals("POST /wallets/{id}/payouts")
                && parameter.getName().equals(WalletTransferResource.IDEMPOTENCY_KEY)) {
            parameter.setRequired(true);
        }
    }

    /** Text uses the encoding that its media type names. All fields of a form are required. */
    private static void describeBody(Operation operation) {
        if (operation.getRequestBody() != null) {
            operation.getRequestBody().getContent().getMediaTypes().forEach((type, media) -> {
                if (type.startsWith("text/")) {
                    media.setSchema(OASFactory.createSchema().addType(SchemaType.STRING));
                } else if (type.startsWith("multipart/")) {
                    media.getSchema()
                            .setRequired(List.copyOf(
                                    media.getSchema().getProperties().keySet()));
                }
            });
        }
    }

    private static void describeStatuses(String path, Operation operation) {
        EVERYWHERE.forEach((status, codes) -> describeStatus(operation, status, codes));
        if (path.contains("{")) {
            describeStatus(operation, "404", "unknown-wallet, or another unknown id in the path");
        }
        if (operation.getRequestBody() != null) {
            WITH_BODY.forEach((status, codes) -> describeStatus(operation, status, codes));
        }
    }

    /** Keeps the operation's own description unless it is the framework's default. */
    private static void describeStatus(Operation operation, String status, String codes) {
        var known = operation.getResponses().getAPIResponse(status);
        if (known == null) {
            operation
                    .getResponses()
                    .addAPIResponse(status, OASFactory.createAPIResponse().description(codes));
        } else if (known.getDescription() == null || known.getDescription().startsWith("Not ")) {
            known.setDescription(codes);
        }
    }

    /** Each role can come from a key or a token. */
    private static void describeRoles(Operation operation) {
        if (operation.getSecurity() == null) {
            return;
        }
        List<SecurityRequirement> either = new ArrayList<>();
        for (SecurityRequirement requirement : operation.getSecurity()) {
            for (List<String> roles : requirement.getSchemes().values()) {
                either.add(OASFactory.createSecurityRequirement().addScheme(API_KEY, roles));
                either.add(OASFactory.createSecurityRequirement().addScheme(TOKEN, roles));
            }
        }
        operation.setSecurity(either);
    }

    /** Files and images have no schema of their own. */
    private static void describe(Content content) {
        if (content == null) {
            return;
        }
        content.getMediaTypes().forEach((type, media) -> {
            if (media.getSchema() == null) {
                Schema file = OASFactory.createSchema().addType(SchemaType.STRING);
                media.setSchema(type.endsWith("octet-stream") ? file.format("binary") : file);
            }
        });
    }

    private static String types() {
        String type = Stream.concat(
                        Stream.of("transfer", "received"),
                        Stream.of(NoticeType.values()).map(NoticeType::code))
                .map(name -> name.replace(".", "[.]"))
                .collect(Collectors.joining("|", "(", ")"));
        return "^" + type + "(," + type + ")*$";
    }

    private static SecurityScheme apiKey() {
        return OASFactory.createSecurityScheme()
                .type(SecurityScheme.Type.APIKEY)
                .in(SecurityScheme.In.HEADER)
                .name(AccessSettings.KEY_HEADER)
                .description("A key from `POST /keys`. Local requests need no key until the first one exists");
    }

    private static SecurityScheme token() {
        return OASFactory.createSecurityScheme()
                .type(SecurityScheme.Type.HTTP)
                .scheme("bearer")
                .bearerFormat("JWT")
                .description("A token from the configured OIDC provider");
    }

    private static Parameter parameter(String description, Schema schema) {
        return OASFactory.createParameter().description(description).schema(schema);
    }

    private static Schema integer(long least, long most) {
        return OASFactory.createSchema()
                .addType(SchemaType.INTEGER)
                .format(most > Integer.MAX_VALUE ? "int64" : "int32")
                .minimum(BigDecimal.valueOf(least))
                .maximum(BigDecimal.valueOf(most));
    }

    private static Schema text(int least) {
        return OASFactory.createSchema().addType(SchemaType.STRING).minLength(least);
    }

    private static Schema oneOf(java.util.Collection<String> values) {
        return OASFactory.createSchema()
                .addType(SchemaType.STRING)
                .enumeration(values.stream().sorted().map(Object.class::cast).toList());
    }
}
