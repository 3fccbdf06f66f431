package dev.rensa.node.api;

import dev.rensa.node.lab.Lab;
import dev.rensa.node.lab.LinkFault;
import dev.rensa.service.description.FieldRules;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/** Patterns and bounds of the fields of requests and answers. */
final class SchemaDescriptions {

    private static final String HASH = "^[0-9a-f]{64}$";
    private static final String FOUR_BYTES = "^[0-9a-f]{8}$";
    private static final String SIGNATURE = "^[0-9a-fA-F]{128}$";
    private static final String HEADER = "^[0-9a-f]{320}$";
    private static final String ADDRESS = "^[a-z]{1,16}1[ac-hj-np-z02-9]{59}$";

    /** The description of each field name. A name qualified with its schema takes precedence. */
    private static final Map<String, String> PATTERNS = Map.ofEntries(
            Map.entry("id", HASH),
            Map.entry("hash", HASH),
            Map.entry("parent", HASH),
            Map.entry("block", HASH),
            Map.entry("tip", HASH),
            Map.entry("transaction", HASH),
            Map.entry("transactionsRoot", HASH),
            Map.entry("stateRoot", HASH),
            Map.entry("networkHash", HASH),
            Map.entry("nodeKey", HASH),
            Map.entry("replaces", HASH),
            Map.entry("replacedBy", HASH),
            Map.entry("networkId", FOUR_BYTES),
            Map.entry("targetBits", FOUR_BYTES),
            Map.entry("easiestTargetBits", FOUR_BYTES),
            Map.entry("initialTargetBits", FOUR_BYTES),
            Map.entry("work", "^[0-9]+$"),
            Map.entry("header", HEADER),
            Map.entry("signature", SIGNATURE),
            Map.entry("sender", ADDRESS),
            Map.entry("recipient", ADDRESS),
            Map.entry("miner", ADDRESS),
            Map.entry("AccountView.address", ADDRESS),
            Map.entry("AccountProofView.address", ADDRESS),
            Map.entry("AddressAllocation.address", ADDRESS),
            Map.entry("TransactionRequest.raw", "^([0-9a-fA-F]{2}){167,423}$"),
            Map.entry("TransactionRequest.networkId", "^[0-9a-fA-F]{8}$"),
            Map.entry("TransactionRequest.sender", ParameterDescriptions.ADDRESS),
            Map.entry("TransactionRequest.recipient", ParameterDescriptions.ADDRESS),
            Map.entry("MineRequest.miner", ParameterDescriptions.ADDRESS));

    private static final Map<String, List<Object>> VALUES = Map.of(
            "BehaviourRequest.behaviour", List.of("honest", "silent", "two-faced"),
            "LabView.behaviour", List.of("honest", "silent", "two-faced"),
            "TransactionView.state", List.of("mined", "pending", "queued", "abandoned"),
            "SubmissionView.state", List.of("pending", "queued", "known"),
            "ExplanationView.state", List.of("mined", "pending", "queued", "gone", "refused", "unknown"),
            "ForkView.state", List.of("canonical", "valid", "headers-only", "invalid"),
            "FeeEstimateView.urgency", List.of("next", "soon", "relaxed"),
            "GenesisDocument.retargeting", List.of("none", "asert"));

    private record Bounds(long least, long most) {}

    private static final Map<String, Bounds> BOUNDS = Map.of(
            "TransactionRequest.amount", new Bounds(1, Long.MAX_VALUE),
            "MineRequest.blocks", new Bounds(1, Miner.MAX_BLOCKS),
            "LinkFaultRequest.delayMillis", new Bounds(0, LinkFault.MAX_DELAY_MILLIS),
            "LinkFaultRequest.jitterMillis", new Bounds(0, LinkFault.MAX_DELAY_MILLIS),
            "LinkFaultRequest.lossPercent", new Bounds(0, LinkFault.MAX_LOSS_PERCENT),
            "LinkFaultRequest.forSeconds", new Bounds(1, LabResource.MAX_SECONDS));

    /** The only integers that may be negative. */
    private static final Set<String> SIGNED =
            Set.of("LinkFaultRequest.seed", "LinkFaultView.seed", "ClockView.offsetMillis");

    private SchemaDescriptions() {}

    /** Describes the fields of a schema. */
    static void describe(String name, Schema schema) {
        if (schema.getProperties() != null) {
            schema.getProperties().forEach((field, property) -> describe(name + "." + field, field, property));
        }
        if (name.equals("LinkFaultRequest")) {
            describeFault(schema);
        }
        if (name.equals("BehaviourRequest")) {
            schema.setRequired(List.of("behaviour"));
            Objects.requireNonNull(schema.getProperties().get("behaviour")).setType(List.of(SchemaType.STRING));
        }
    }

    /** At least one fault must be set, and a link that is cut has neither delay nor loss. */
    private static void describeFault(Schema fault) {
        Schema cut = OASFactory.createSchema().constValue(true);
        FieldRules.refuse(
                fault,
                carrying().addProperty("cut", OASFactory.createSchema().not(cut)),
                OASFactory.createSchema()
                        .required(List.of("cut"))
                        .addProperty("cut", cut)
                        .not(carrying()));
    }

    /** Faults without delay or loss. A numeric bound also accepts null. */
    private static Schema carrying() {
        Schema schema = OASFactory.createSchema();
        for (String field : List.of("delayMillis", "jitterMillis", "lossPercent")) {
            schema.addProperty(field, OASFactory.createSchema().maximum(BigDecimal.ZERO));
        }
        return schema;
    }

    private static void describe(String path, String field, Schema property) {
        if (is(property, SchemaType.STRING)) {
            property.setPattern(PATTERNS.getOrDefault(path, PATTERNS.get(field)));
            property.setEnumeration(VALUES.get(path));
        } else if (is(property, SchemaType.INTEGER) && !SIGNED.contains(path)) {
            Bounds bounds = BOUNDS.get(path);
            property.setMinimum(BigDecimal.valueOf(bounds == null ? 0 : bounds.least()));
            property.setMaximum(bounds == null ? null : BigDecimal.valueOf(bounds.most()));
        } else if (path.equals("LinkFaultRequest.nodeKeys")) {
            property.setMinItems(1);
            property.setMaxItems(Lab.MAX_FAULTS);
            property.setItems(
                    OASFactory.createSchema().addType(SchemaType.STRING).pattern(ParameterDescriptions.HASH));
        }
    }

    private static boolean is(Schema property, SchemaType type) {
        return property.getType() != null && property.getType().contains(type);
    }
}
