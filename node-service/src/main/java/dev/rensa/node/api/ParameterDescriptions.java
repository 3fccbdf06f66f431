package dev.rensa.node.api;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;

/** What the parameters of the node's calls mean, and which values they take. */
final class ParameterDescriptions {

    /** 64 hexadecimal digits, as requests may write them. */
    static final String HASH = "^[0-9a-fA-F]{64}$";

    /** An address of any network; a pattern cannot check the checksum. */
    static final String ADDRESS = "^([a-z]{1,16}1[ac-hj-np-z02-9]{59}|[A-Z]{1,16}1[AC-HJ-NP-Z02-9]{59})$";

    private static final String SOME_ID = "5f0a3c1d9be27746f0c2aa5d1d6b8f3e4c9a7b20e1f4d3c2b1a09f8e7d6c5b4a";

    private static final String SOME_ADDRESS = new Address(
                    DevelopmentGenesis.get().addressPrefix(),
                    DevelopmentGenesis.get().allocations().getFirst().account())
            .toString();

    /** What a parameter means, an example of it, and its bounds. */
    private record Meaning(String text, Object example, Consumer<Schema> bounds) {}

    private static final Map<String, Meaning> MEANINGS = Map.ofEntries(
            Map.entry(
                    "from",
                    new Meaning("Lowest height of the page; by default the newest page is returned", 0, from(0))),
            Map.entry("offset", new Meaning("Number of entries to skip", 0, from(0))),
            Map.entry("limit", new Meaning("Maximum number of entries in the page", 20, from(1))),
            Map.entry(
                    "block",
                    new Meaning(
                            "Hash, canonical height, or `tip`", "tip", like("^(tip|[0-9]{1,18}|[0-9a-fA-F]{64})$"))),
            Map.entry("id", new Meaning("A transaction's id, 64 hexadecimal digits", SOME_ID, like(HASH))),
            Map.entry("address", new Meaning("An account's address", SOME_ADDRESS, like(ADDRESS))),
            Map.entry(
                    "sender",
                    new Meaning(
                            "An account's address: lists only its transactions, ordered by nonce",
                            SOME_ADDRESS,
                            like(ADDRESS))),
            Map.entry(
                    "order",
                    new Meaning(
                            "`fee`: highest fee per byte first; `arrival`: oldest first",
                            "arrival",
                            oneOf("fee", "arrival"))),
            Map.entry(
                    "state",
                    new Meaning(
                            "`pending`: minable now; `queued`: waits for a nonce or for funds",
                            "queued",
                            oneOf("pending", "queued"))),
            Map.entry(
                    "after",
                    new Meaning(
                            "The `next` value of the previous page",
                            "4711-61317",
                            like("^[0-9]{1,18}(-[0-9]{1,18})?$"))),
            Map.entry(
                    "dryRun",
                    new Meaning(
                            "Only check the transaction and report the result; it is not added to the mempool",
                            true,
                            schema -> {})),
            Map.entry("force", new Meaning("Vote even if the change could stop the network", false, schema -> {})),
            Map.entry(
                    "nodeKey",
                    new Meaning("A node's key, 64 hexadecimal digits: `nodeKey` of its status", SOME_ID, like(HASH))),
            Map.entry(
                    "forSeconds",
                    new Meaning(
                            "Seconds until mining resumes automatically; by default it stays stopped",
                            900,
                            between(1, MiningResource.MAX_REST_SECONDS))),
            Map.entry(
                    "types",
                    new Meaning(
                            "Comma-separated event types; by default all",
                            "block,reorganisation",
                            like(
                                    "^(block|reorganisation|transaction|peer|validator)(,(block|reorganisation|transaction|peer|validator))*$"))),
            Map.entry(
                    "Last-Event-ID",
                    new Meaning(
                            "Id of the last event seen: the stream resumes after it",
                            "1767225600000-42",
                            schema -> {})));

    private static final Map<String, Integer> LARGEST_PAGES = Map.of(
            "GET /chain", ChainResource.MAX_PAGE_BLOCKS,
            "GET /chain/raw", ChainResource.MAX_RAW_BLOCKS,
            "GET /headers", ChainResource.MAX_PAGE_HEADERS,
            "GET /mempool", MempoolResource.MAX_PAGE_TRANSACTIONS,
            "GET /peers", StatusResource.MAX_CANDIDATES);

    private ParameterDescriptions() {}

    /**
     * Describes a parameter.
     *
     * @param operation the call that it belongs to, such as {@code GET /chain}
     */
    static void describe(String operation, Parameter parameter) {
        Meaning meaning = MEANINGS.get(parameter.getName());
        if (meaning == null || parameter.getSchema() == null) {
            return;
        }
        parameter.setDescription(meaning.text());
        parameter.setExample(meaning.example());
        meaning.bounds().accept(parameter.getSchema());
        Integer largest = LARGEST_PAGES.get(operation);
        if (largest != null && parameter.getName().equals("limit")) {
            parameter.getSchema().setMaximum(BigDecimal.valueOf(largest));
        }
    }

    private static Consumer<Schema> from(long least) {
        return schema -> schema.setMinimum(BigDecimal.valueOf(least));
    }

    private static Consumer<Schema> between(long least, long most) {
        return from(least).andThen(schema -> schema.setMaximum(BigDecimal.valueOf(most)));
    }

    private static Consumer<Schema> like(String pattern) {
        return schema -> schema.setPattern(pattern);
    }

    private static Consumer<Schema> oneOf(Object... values) {
        return schema -> schema.setEnumeration(List.of(values));
    }
}
