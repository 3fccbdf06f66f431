package dev.rensa.node.api;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.headers.Header;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/** The error statuses of each call, with their descriptions. */
final class StatusDescriptions {

    private static final Map<Integer, String> MEANINGS = Map.of(
            400, "The request is invalid, for example `malformed-request` or `invalid-address`",
            403, "`foreign-origin`, and for administrative calls `admin-key-required`",
            404, "`not-found`, and for blocks `below-snapshot-base`: this node joined from a snapshot above them",
            406, "`not-acceptable`: `Accept` includes none of the media types",
            409, "The request conflicts with the current state, for example `nonce-too-low` or `lab-off`",
            413, "`body-too-large` or `size-limit`",
            415, "`unsupported-media-type`: the header `Accept` lists the supported types",
            422,
                    "The request breaks a rule of the network, for example `insufficient-funds` or "
                            + "`invalid-signature`",
            429, "The sender has reached a limit of this node: `sender-limit` or `nonce-too-far-ahead`",
            503, "`not-ready` or `storage-failure`: try again later, or use another node");

    /** Every call can end with these. */
    private static final List<Integer> ALWAYS = List.of(403, 406, 503);

    private static final List<Integer> WITH_A_BODY = List.of(400, 413, 415);

    private static final Map<String, List<Integer>> OWN = Map.ofEntries(
            Map.entry("GET /chain", List.of(404)),
            Map.entry("GET /chain/raw", List.of(404)),
            Map.entry("GET /headers", List.of(404)),
            Map.entry("GET /blocks/{block}", List.of(404)),
            Map.entry("GET /blocks/{block}/raw", List.of(404)),
            Map.entry("GET /transactions/{id}", List.of(404)),
            Map.entry("GET /transactions/{id}/proof", List.of(404)),
            Map.entry("GET /accounts/{address}/proof", List.of(413)),
            Map.entry("POST /transactions", List.of(409, 422, 429)),
            Map.entry("GET /transactions/{id}/receipt", List.of(404)),
            Map.entry("GET /chain/certificates", List.of(404)),
            Map.entry("GET /validators", List.of(404)),
            Map.entry("PUT /validators/{nodeKey}", List.of(404, 409)),
            Map.entry("DELETE /validators/{nodeKey}", List.of(404, 409)),
            Map.entry("POST /validators/resume", List.of(404, 409)),
            Map.entry("POST /mining/start", List.of(409)),
            Map.entry("PUT /lab/links", List.of(409)),
            Map.entry("PUT /lab/links/{nodeKey}", List.of(409)),
            Map.entry("PUT /lab/validator", List.of(404, 409)),
            Map.entry("DELETE /lab/links", List.of(409)),
            Map.entry("DELETE /lab/links/{nodeKey}", List.of(409)));

    private StatusDescriptions() {}

    /**
     * Adds the error responses of a call.
     *
     * @param name such as {@code GET /chain}
     */
    static void describe(String name, Operation operation) {
        Set<Integer> statuses = new TreeSet<>(ALWAYS);
        statuses.addAll(OWN.getOrDefault(name, List.of()));
        if (operation.getRequestBody() != null) {
            statuses.addAll(WITH_A_BODY);
        }
        if (!name.startsWith("GET ") || operation.getParameters() != null) {
            statuses.add(400);
        }
        statuses.forEach(status -> operation.getResponses().addAPIResponse(Integer.toString(status), refusal(status)));
    }

    private static APIResponse refusal(int status) {
        APIResponse response = OASFactory.createAPIResponse().description(MEANINGS.get(status));
        return status == 503 ? response.addHeader("Retry-After", retryAfter()) : response;
    }

    private static Header retryAfter() {
        return OASFactory.createHeader()
                .description("Seconds to wait, if known")
                .schema(OASFactory.createSchema().addType(SchemaType.INTEGER));
    }
}
