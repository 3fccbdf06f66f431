package dev.rensa.network.cluster;

import dev.rensa.cli.rest.JsonClient;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.BlockView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.block.Block;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The client of a node, with the calls that only tests and benchmarks make. */
public final class NodeProbe extends NodeClient {

    private final JsonClient http;

    public NodeProbe(String name, URI base) {
        this(name, LocalService.withAdminKey(base));
    }

    private NodeProbe(String name, JsonClient http) {
        super(name, http);
        this.http = http;
    }

    /** Size of the mempool, and the transaction that pays best. */
    public MempoolPage mempool() {
        return http.get("/mempool?limit=1", MempoolPage.class);
    }

    /** Hash of the canonical block at a height, if the node has come that far. */
    public Optional<String> hashAt(long height) {
        return block(Long.toString(height)).map(BlockView::hash);
    }

    /** Submits transactions that are packed already. */
    public BatchView submitPacked(byte[] packed) {
        return http.postBytes("/transactions/batch", packed, NodeApi.PACKED, BatchView.class);
    }

    /** Submits transactions as JSON, one a line. */
    public BatchView submitLines(String lines) {
        return http.postBytes(
                "/transactions/batch", lines.getBytes(StandardCharsets.UTF_8), NodeApi.JSON_LINES, BatchView.class);
    }

    /** The canonical bytes of a block, decoded. */
    public Block rawBlock(String reference) {
        return Block.decode(http.getBytes("/blocks/" + reference + "/raw", NodeApi.PACKED));
    }

    /** Lets this validator vote for a node to be one of the validators, or to be none, connected or not. */
    public ValidatorsView voteFor(String nodeKey, boolean shouldBeValidator) {
        return http.call(
                shouldBeValidator ? "PUT" : "DELETE", "/validators/" + nodeKey + "?force=true", ValidatorsView.class);
    }

    /** Arms this validator for a version of the rules. */
    public ValidatorsView arm(int rules, boolean force) {
        return http.call("PUT", "/validators/rules/" + rules + "?force=" + force, ValidatorsView.class);
    }
}
