package dev.rensa.wallet.api;

import dev.rensa.service.description.FieldRules;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/** Adds text constraints and dependencies between fields to {@code /q/openapi}. */
final class RequestRules {

    /** No text has the character U+0000. */
    static final String PLAIN = "^[^\\x00]*$";

    /** A query parameter also must not be blank. */
    static final String NOT_BLANK = "^[^\\x00]*[^\\x00\\t-\\r\\x1c-\\x20][^\\x00]*$";

    private final Map<String, Schema> schemas;

    private RequestRules(Map<String, Schema> schemas) {
        this.schemas = schemas;
    }

    /** Completes the request schemas, which are recognised by their names. */
    static void describe(Map<String, Schema> schemas) {
        schemas.forEach((name, schema) -> {
            if (name.startsWith("New") || name.equals("Unlock")) {
                schema.getProperties().values().forEach(property -> describeText(property, PLAIN));
            }
        });
        new RequestRules(schemas).describe();
    }

    /** Gives a text a pattern, unless it has one. */
    static void describeText(Schema schema, String pattern) {
        boolean text = schema.getType() != null && schema.getType().contains(SchemaType.STRING);
        if (text && schema.getPattern() == null && schema.getEnumeration() == null) {
            schema.setPattern(pattern);
        }
    }

    private void describe() {
        items("NewWallet", "addresses").setPattern(ApiDescription.ADDRESS);
        items("PolicyView", "recipients").setPattern(ApiDescription.ADDRESS);
        Schema noCoins = OASFactory.createSchema()
                .required(List.of("coins"))
                .addProperty(
                        "coins",
                        OASFactory.createSchema().addType(SchemaType.STRING).pattern("^[0.]+$"));
        FieldRules.refuse(
                schema("NewTransfer"),
                FieldRules.with("amount", "coins"),
                FieldRules.without("amount", "coins"),
                FieldRules.with("fee", "urgency"),
                noCoins);
        FieldRules.refuse(
                schema("NewDrip"), FieldRules.with("amount", "coins"), FieldRules.without("amount", "coins"), noCoins);
        FieldRules.refuse(items("NewPayout", "lines"), FieldRules.with("account"), FieldRules.with("validUntil"));
        FieldRules.refuse(
                schema("NewWallet"),
                FieldRules.with("mnemonic", "words"),
                FieldRules.with("addresses", "mnemonic"),
                FieldRules.with("addresses", "words"),
                FieldRules.with("addresses", "passphrase"));
    }

    private Schema schema(String name) {
        return Objects.requireNonNull(schemas.get(name), name);
    }

    private Schema items(String name, String field) {
        return Objects.requireNonNull(schema(name).getProperties().get(field), field)
                .getItems();
    }
}
