package dev.rensa.service.description;

import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/**
 * Rules between the fields of a request, as schemas of the invalid combinations. Client generators ignore {@code not},
 * so the types of released clients stay as they are. A field with null counts as left out.
 */
public final class FieldRules {

    private FieldRules() {}

    /** Refuses what one of these schemas describes. */
    public static void refuse(Schema request, Schema... wrong) {
        request.setNot(OASFactory.createSchema().anyOf(List.of(wrong)));
    }

    /** Requests that leave out all of these fields. */
    public static Schema without(String... fields) {
        Schema schema = OASFactory.createSchema();
        Stream.of(fields)
                .forEach(field ->
                        schema.addProperty(field, OASFactory.createSchema().addType(SchemaType.NULL)));
        return schema;
    }

    /** Requests that have all of these fields. */
    public static Schema with(String... fields) {
        Schema schema = OASFactory.createSchema().required(List.of(fields));
        Stream.of(fields)
                .forEach(field -> schema.addProperty(
                        field,
                        OASFactory.createSchema().not(OASFactory.createSchema().addType(SchemaType.NULL))));
        return schema;
    }
}
