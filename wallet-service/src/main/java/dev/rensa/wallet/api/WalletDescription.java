package dev.rensa.wallet.api;

import dev.rensa.service.description.CommonErrors;
import dev.rensa.service.http.PreferHeader;
import dev.rensa.wallet.api.caller.AccessSettings;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.payment.NoteReader;
import dev.rensa.wallet.transfer.NoticeType;
import io.quarkus.smallrye.openapi.OpenApiFilter;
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

/** Adds to {@code /q/openapi} what holds throughout the wallet's API, and the rules that annotations cannot express. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public final class WalletDescription implements OASFilter {
    /** No text has the character U+0000. */
    private static final String PLAIN = "^[^\\x00]*$";

    /** A query parameter also must not be blank. */
    private static final String NOT_BLANK = "^[^\\x00]*[^\\x00\\t-\\r\\x1c-\\x20][^\\x00]*$";

    private static final String API_KEY = "ApiKey";
    private static final String TOKEN = "Token";

    @Override
    public void filterOpenAPI(OpenAPI description) {
        description.getComponents().setSecuritySchemes(Map.of(API_KEY, apiKey(), TOKEN, token()));
        description.getPaths().getPathItems().forEach(WalletDescription::describe);
        describeRequests(description.getComponents().getSchemas());
    }

    private static void describe(String path, PathItem item) {
        item.getOperations().values().forEach(operation -> {
            if (operation.getParameters() != null) {
                operation.getParameters().forEach(WalletDescription::describeParameter);
            }
            describeBody(operation);
            describeWaiting(path, operation, item);
            describeStatuses(path, operation);
            describeRoles(operation);
            operation.getResponses().getAPIResponses().values().forEach(answer -> describe(answer.getContent()));
        });
    }

    private static void describeWaiting(String path, Operation operation, PathItem item) {
        boolean waits = operation.equals(item.getGET())
                ? path.matches(".*[{](transferId|payoutId|order|recoveryId)}")
                : path.matches(
                        ".*/(transfers|batch|operations|holds|take|accept|release|payouts|faucet|fee|cancel|sales|refunds|recoveries)");
        if (waits) {
            operation.addParameter(OASFactory.createParameter()
                    .name(PreferHeader.NAME)
                    .in(Parameter.In.HEADER)
                    .description("`wait=10` answers when the payment is final or has ended, at the latest after 10 s."
                            + " The limit is 50. The status does not show the result, so read `state`")
                    .schema(OASFactory.createSchema().addType(SchemaType.STRING).pattern("^[ -~]*$")));
        }
    }

    private static void describeParameter(Parameter parameter) {
        // An annotation cannot compute this pattern.
        if (parameter.getName().equals("types")) {
            parameter.getSchema().setPattern(types());
        }
        describeText(parameter.getSchema(), parameter.getIn() == Parameter.In.QUERY ? NOT_BLANK : PLAIN);
    }

    /** Gives a text a pattern, unless it has one. */
    private static void describeText(Schema schema, String pattern) {
        boolean text = schema.getType() != null && schema.getType().contains(SchemaType.STRING);
        if (text && schema.getPattern() == null && schema.getEnumeration() == null) {
            schema.setPattern(pattern);
        }
    }

    /** The schemas of requests are recognised by their names. */
    private static void describeRequests(Map<String, Schema> schemas) {
        schemas.forEach((name, schema) -> {
            if (name.startsWith("New") || name.equals("Unlock")) {
                schema.getProperties().values().forEach(property -> describeText(property, PLAIN));
                describeNote(schema.getProperties());
            }
        });
    }

    /** The limits of {@link NoteReader}. A wallet and a card have a reference too, but no metadata. */
    private static void describeNote(Map<String, Schema> fields) {
        Schema metadata = fields.get("metadata");
        Schema reference = fields.get("reference");
        if (metadata != null && reference != null) {
            reference
                    .pattern(WalletInputs.NAME_PATTERN)
                    .minLength(1)
                    .maxLength(NoteReader.MAX_REFERENCE)
                    .description(
                            "Your name for this payment, such as an order number. Transfers, entries and events show it, and lists find it."
                                    + " It never reaches the ledger, and need not be unique");
            metadata.maxProperties(NoteReader.MAX_ENTRIES)
                    .propertyNames(OASFactory.createSchema().pattern(NoteReader.NAME))
                    .additionalPropertiesSchema(OASFactory.createSchema()
                            .addType(SchemaType.STRING)
                            .pattern(PLAIN)
                            .maxLength(NoteReader.MAX_VALUE))
                    .description("Your further texts by their names. They stay private like `reference`");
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
        CommonErrors.add(operation, 400, "malformed-request");
        CommonErrors.add(operation, 401, "credentials-required or credentials-refused");
        CommonErrors.add(
                operation, 403, "role-missing, key-limited, loopback-only, admin-key-required or foreign-origin");
        CommonErrors.add(operation, 406, "not-acceptable");
        CommonErrors.addRetryAfter(CommonErrors.add(operation, 429, "too-many-requests"));
        CommonErrors.add(operation, 500, "internal-error or storage-failure");
        CommonErrors.addRetryAfter(CommonErrors.add(operation, 503, "busy or no-node"));
        if (path.contains("{")) {
            CommonErrors.add(operation, 404, "unknown-wallet, or another unknown id in the path");
        }
        if (path.matches(".*/(assets|operations|payouts).*") || takes(operation, "asset")) {
            CommonErrors.add(operation, 404, "unknown-asset");
            CommonErrors.add(operation, 409, "no-assets");
        }
        if (path.equals("/wallets") && takes(operation, "after")) {
            CommonErrors.add(operation, 404, "unknown-wallet, for `after`");
        }
        if (operation.getRequestBody() != null) {
            CommonErrors.add(operation, 413, "body-too-large");
            CommonErrors.add(operation, 415, "unsupported-media-type");
        }
    }

    private static boolean takes(Operation operation, String parameter) {
        return operation.getParameters() != null
                && operation.getParameters().stream().map(Parameter::getName).anyMatch(parameter::equals);
    }

    /** Each role can come from a key, and each but that of a till from a token. */
    private static void describeRoles(Operation operation) {
        if (operation.getSecurity() == null) {
            return;
        }
        List<SecurityRequirement> either = new ArrayList<>();
        for (SecurityRequirement requirement : operation.getSecurity()) {
            for (String role : requirement.getSchemes().values().stream()
                    .flatMap(List::stream)
                    .toList()) {
                either.add(OASFactory.createSecurityRequirement().addScheme(API_KEY, role));
                if (!role.equals("till")) {
                    either.add(OASFactory.createSecurityRequirement().addScheme(TOKEN, role));
                }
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
                        Stream.of(
                                "transfer",
                                "received",
                                "asset-transfer",
                                "asset-received",
                                "entry",
                                "proposal",
                                "chain"),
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
}
