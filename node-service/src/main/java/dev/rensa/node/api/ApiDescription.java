package dev.rensa.node.api;

import dev.rensa.service.description.FieldRules;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.PathItem;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;

/**
 * The summaries in {@code /q/openapi}. They are defined here because the contract interfaces do not depend on OpenAPI.
 */
@OpenApiFilter(value = OpenApiFilter.RunStage.BUILD, priority = 2)
public final class ApiDescription implements OASFilter {

    private static final Map<String, String> SUMMARIES = Map.ofEntries(
            Map.entry("GET /chain", "A page of the canonical chain, ascending; without `from` the newest one"),
            Map.entry("GET /chain/raw", "A page of the canonical chain as packed blocks, starting at a height"),
            Map.entry("GET /blocks/{block}", "A block by hash, height or `tip`"),
            Map.entry("GET /blocks/{block}/raw", "The canonical bytes of a block"),
            Map.entry("GET /transactions/{id}", "A transaction, mined or waiting"),
            Map.entry(
                    "GET /transactions/{id}/proof",
                    "A Merkle proof that a block contains a transaction; verifying it needs only the header"),
            Map.entry("POST /transactions", "Submit a signed transaction, as JSON or in its canonical bytes"),
            Map.entry("POST /transactions/batch", "Submit up to 10,000 transactions, as JSON lines or packed"),
            Map.entry("GET /headers", "A page of the canonical chain's headers, without bodies"),
            Map.entry(
                    "GET /explain/transactions/{id}",
                    "Why a transaction is not mined yet: its position by fee, what it waits for, or why it "
                            + "left the mempool"),
            Map.entry("GET /mempool", "A page of the mempool by fee, by arrival, or of one sender"),
            Map.entry("GET /mempool/info", "Statistics and limits of the mempool"),
            Map.entry("GET /fees", "Fee estimates for the next block, and for the next 5 and 20 blocks"),
            Map.entry("GET /accounts/{address}", "Balance and next nonce of an account, mined and pending"),
            Map.entry(
                    "GET /accounts/{address}/proof",
                    "An account at the latest committed checkpoint, with a Merkle proof against a header"),
            Map.entry(
                    "GET /peers",
                    "Connected peers, and all other known addresses with the reason why they are not connected"),
            Map.entry("GET /status", "The status of the node"),
            Map.entry("GET /genesis", "The rules of the network"),
            Map.entry("GET /forks", "Tips of all known branches"),
            Map.entry("GET /events", "Server-sent events: blocks, reorganisations, transactions, peers"),
            Map.entry("POST /mine", "Mine blocks now (administrative)"),
            Map.entry("POST /mining/start", "Start the miner (administrative)"),
            Map.entry("POST /mining/stop", "Stop the miner (administrative)"),
            Map.entry("GET /lab", "Whether the lab is enabled, and its active faults"),
            Map.entry("PUT /lab/validator", "Make this validator honest, silent or two-faced (administrative)"),
            Map.entry("PUT /lab/links", "Cut several links, or add delay or loss to them (administrative)"),
            Map.entry(
                    "PUT /lab/links/{nodeKey}",
                    "Cut the link to one node, or add delay or loss to it (administrative)"),
            Map.entry("GET /validators", "The validators and their participation"),
            Map.entry("PUT /validators/{nodeKey}", "Vote for a node to become a validator (administrative)"),
            Map.entry("DELETE /validators/{nodeKey}", "Vote for the removal of a validator (administrative)"),
            Map.entry(
                    "POST /validators/resume",
                    "Resume voting although this validator has lost its vote records (administrative)"),
            Map.entry("GET /chain/certificates", "The packed certificates of 2,000 blocks, starting at a height"),
            Map.entry("GET /transactions/{id}/receipt", "A document that proves offline that a transaction is final"),
            Map.entry("DELETE /lab/links", "Heal all links (administrative)"),
            Map.entry("DELETE /lab/links/{nodeKey}", "Heal the link to one node (administrative)"));

    /** Calls whose request body is optional. */
    private static final Set<String> BODY_OPTIONAL = Set.of("POST /mine", "POST /transactions/batch");

    @Override
    public void filterOpenAPI(OpenAPI description) {
        description.getPaths().getPathItems().forEach(ApiDescription::describe);
        Map<String, Schema> schemas = description.getComponents().getSchemas();
        schemas.forEach(SchemaDescriptions::describe);
        // The types of the framework's stream of events: what goes over the wire is text.
        description.getComponents().removeSchema("OutboundSseEvent");
        description.getComponents().removeSchema("MediaType");
    }

    private static void describe(String path, PathItem item) {
        item.getOperations().forEach((method, operation) -> describe(method + " " + path, operation));
    }

    private static void describe(String name, Operation operation) {
        operation.setSummary(SUMMARIES.get(name));
        if (operation.getParameters() != null) {
            operation.getParameters().forEach(parameter -> ParameterDescriptions.describe(name, parameter));
        }
        if (BODY_OPTIONAL.contains(name)) {
            operation.getRequestBody().setRequired(false);
        }
        switch (name) {
            case "POST /mine" ->
                json(operation)
                        .setSchema(OASFactory.createSchema()
                                .addOneOf(body(operation))
                                .addOneOf(OASFactory.createSchema().addType(Schema.SchemaType.NULL)));
            case "PUT /lab/links" -> body(operation).setNot(FieldRules.without("nodeKeys"));
            case "PUT /lab/links/{nodeKey}" -> body(operation).setNot(FieldRules.with("nodeKeys"));
            default -> {}
        }
        StatusDescriptions.describe(name, operation);
    }

    private static Schema body(Operation operation) {
        return json(operation).getSchema();
    }

    private static MediaType json(Operation operation) {
        return operation.getRequestBody().getContent().getMediaType("application/json");
    }
}
