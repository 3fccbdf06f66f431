package dev.rensa.network.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;

/** Removes from an answer what the changelog has added or changed since the last release. */
final class IntendedChanges {

    private static final String NEW_STATEMENT_HEADINGS = "held_amount,held,net_amount,hold";
    private static final Pattern LAST_FOUR_COLUMNS = Pattern.compile("(,[^,]*){4}$");

    private IntendedChanges() {}

    static JsonNode without(JsonNode answer) {
        if (answer.isArray() && answer.path(0).asText().endsWith(NEW_STATEMENT_HEADINGS)) {
            ArrayNode lines = JsonNodeFactory.instance.arrayNode();
            answer.forEach(
                    line -> lines.add(LAST_FOUR_COLUMNS.matcher(line.asText()).replaceFirst("")));
            return lines;
        }
        JsonNode copy = answer.deepCopy();
        remove(copy);
        return copy;
    }

    private static void remove(JsonNode value) {
        if (value instanceof ObjectNode object) {
            boolean isProblem = object.has("title");
            boolean isTransfer = object.has("cancelling");
            boolean isTransferEvent = object.has("transferId") && object.has("actor");
            boolean isApproval = object.has("requestedBy");
            boolean isOfBooks = object.has("heldQuantity") || object.has("settled");
            if (isProblem) {
                object.remove(List.of("outcome", "detail", "cause", "figures", "traceId"));
            }
            if (isTransfer || isTransferEvent || isApproval) {
                object.remove(List.of("symbol", "asset", "quantity", "traceId"));
                object.remove(object.has("operations") ? "recipient" : "validUntilMillis");
            }
            if (object.has("caller") && object.has("access")) {
                object.remove("roles");
            }
            if (isApproval) {
                object.remove("recipient");
            }
            if (isTransferEvent) {
                object.remove(List.of("transactionId", "reasonCode", "fee"));
            }
            if (isOfBooks) {
                object.remove(List.of("held", "openingHeld", "closingHeld", "heldQuantity", "netQuantity"));
            }
        }
        value.forEach(IntendedChanges::remove);
    }
}
