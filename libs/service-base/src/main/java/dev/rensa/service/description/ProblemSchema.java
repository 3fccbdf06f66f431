package dev.rensa.service.description;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemCode;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.RecordComponentInfo;

/** The schema of a {@link Problem}, with the codes that a service can send or pass on. */
final class ProblemSchema {
    private ProblemSchema() {}

    static Schema of(IndexView index) {
        Schema problem = OASFactory.createSchema()
                .addType(SchemaType.OBJECT)
                .description("An error (RFC 9457)")
                .required(List.of("type", "title", "status", "code"));
        for (RecordComponentInfo component : index.getClassByName(Problem.class).recordComponentsInDeclarationOrder()) {
            Schema field = OASFactory.createSchema();
            switch (component.type().name().withoutPackagePrefix()) {
                case "String" -> field.addType(SchemaType.STRING);
                case "Long" -> field.addType(SchemaType.INTEGER).format("int64");
                case "Problem$Figures" -> describeFigures(field);
                default -> field.addType(SchemaType.INTEGER).format("int32");
            }
            if (component.name().equals("code")) {
                field.addExtension(ReferenceFilter.KNOWN_VALUES, codes(index));
            }
            problem.addProperty(component.name(), field);
        }
        return problem;
    }

    private static void describeFigures(Schema figures) {
        figures.addType(SchemaType.OBJECT)
                .required(List.of("symbol", "needed"))
                .addProperty("symbol", text("Symbol of the coin or of the asset"))
                .addProperty("needed", text("What the payment needs; for the coin with the fee"))
                .addProperty("available", text("What the account could pay, if that is too little"))
                .addProperty("limit", text("The limit that the payment would exceed"));
    }

    private static Schema text(String description) {
        return OASFactory.createSchema().addType(SchemaType.STRING).description(description);
    }

    private static List<String> codes(IndexView index) {
        Stream<String> own = index.getAllKnownImplementations(ProblemCode.class).stream()
                .flatMap(type -> type.enumConstants().stream())
                .map(constant -> ProblemCode.codeOf(constant.name()));
        return Stream.concat(own, Stream.of(RejectionReason.values()).map(RejectionReason::code))
                .distinct()
                .sorted()
                .toList();
    }
}
