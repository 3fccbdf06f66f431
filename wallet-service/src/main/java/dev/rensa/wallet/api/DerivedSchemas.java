package dev.rensa.wallet.api;

import dev.rensa.service.description.ContractFilter;
import dev.rensa.service.description.ReferenceFilter;
import dev.rensa.wallet.api.common.WalletInputs;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/** Adds the schemas and fields that have no record of their own. It runs last, because it copies finished fields. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD, priority = ReferenceFilter.PRIORITY - 1)
public final class DerivedSchemas implements OASFilter {
    private static final String LINE = "NewPayoutLine";
    private static final String EITHER = "TransferOrApproval";

    @Override
    public void filterOpenAPI(OpenAPI document) {
        Map<String, Schema> schemas = document.getComponents().getSchemas();
        document.getComponents()
                .addSchema(LINE, line(named(schemas, "NewTransfer")))
                .addSchema(EITHER, either(named(schemas, "TransferView"), named(schemas, "ApprovalView")));
        named(schemas, "EntryView").getProperties().forEach(named(schemas, "EntryEventView")::addProperty);
        named(named(schemas, "NewPayout").getProperties(), "lines")
                .setItems(OASFactory.createSchema().ref(LINE));
        for (String path : List.of("/wallets/{id}/transfers", "/wallets/{id}/operations")) {
            Operation payment = document.getPaths().getPathItem(path).getPOST();
            Content accepted = payment.getResponses().getAPIResponse("202").getContent();
            accepted.getMediaType("application/json")
                    .setSchema(OASFactory.createSchema().ref(EITHER));
        }
    }

    private static Schema line(Schema transfer) {
        Schema line = object("A line of a payout. It has exactly one of `amount`, `coins` and `quantity`."
                        + " Only a line of the coin has `fee`, `urgency`, `reference` or `metadata`")
                .required(transfer.getRequired())
                .additionalPropertiesSchema(transfer.getAdditionalPropertiesSchema());
        for (String name : List.of("recipient", "coins", "fee", "urgency", "memo", "reference", "metadata")) {
            line.addProperty(name, named(transfer.getProperties(), name));
        }
        Schema amount = OASFactory.createSchema();
        amount.setAll(named(transfer.getProperties(), "amount").getAll());
        Schema quantity =
                text("The amount of the payout's `asset` as a decimal text").pattern(WalletInputs.QUANTITY);
        Schema lastDay = text("Expiry date of this issue, or `never`; the payout's when left out")
                .pattern(WalletInputs.LAST_DAY);
        return line.addProperty("amount", amount.description("The amount, in mon or in the asset's smallest unit"))
                .addProperty("quantity", ContractFilter.orNull(quantity))
                .addProperty("lastDay", ContractFilter.orNull(lastDay));
    }

    /** Generated clients cannot tell two objects apart that may get further fields, so one schema has both. */
    private static Schema either(Schema transfer, Schema approval) {
        Schema either = object("An ApprovalView if it has `requestedBy`, and otherwise a TransferView")
                .required(transfer.getRequired().stream()
                        .filter(approval.getRequired()::contains)
                        .toList());
        approval.getProperties().forEach(either::addProperty);
        transfer.getProperties().forEach(either::addProperty);
        Schema paid = named(transfer.getProperties(), "state");
        Schema approved = named(approval.getProperties(), "state");
        List<Object> states = new ArrayList<>();
        for (Schema state : List.of(paid, approved)) {
            states.addAll((List<?>) state.getExtension(ReferenceFilter.KNOWN_VALUES));
        }
        Schema state = text(paid.getDescription() + ". An approval is " + approved.getDescription());
        return either.addProperty("id", text("Id of the transfer or the approval"))
                .addProperty("state", state.addExtension(ReferenceFilter.KNOWN_VALUES, states));
    }

    private static Schema named(Map<String, Schema> schemas, String name) {
        return Objects.requireNonNull(schemas.get(name), name);
    }

    private static Schema object(String description) {
        return OASFactory.createSchema().addType(SchemaType.OBJECT).description(description);
    }

    private static Schema text(String description) {
        return OASFactory.createSchema().addType(SchemaType.STRING).description(description);
    }
}
