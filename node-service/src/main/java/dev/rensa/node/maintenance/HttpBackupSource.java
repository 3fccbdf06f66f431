package dev.rensa.node.maintenance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.transport.NoAnswerException;
import dev.rensa.transport.NodeAnswer;
import dev.rensa.transport.NodeConnection;
import dev.rensa.transport.RouteException;
import dev.rensa.transport.RouteVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A running node, read by the public calls of its API. */
public final class HttpBackupSource implements BackupSource {

    /** A page of blocks or a large genesis may come over a slow link. */
    private static final Duration ANSWER_TIME = Duration.ofMinutes(2);

    private final NodeConnection node;

    /** Takes the URL of a node's API. */
    public HttpBackupSource(String url) {
        try {
            this.node = new NodeConnection(url, RouteVariables.of(System.getenv()), ANSWER_TIME, Map.of());
        } catch (IllegalArgumentException e) {
            throw new MaintenanceException(
                    "--from takes the URL of a node such as http://127.0.0.1:8081, without a password or parameters.");
        }
    }

    @Override
    public Position position() {
        byte[] answer = get("/status");
        try {
            JsonNode status = new ObjectMapper().readTree(answer);
            return new Position(
                    BlockHash.fromHex(status.path("networkHash").asText()),
                    status.path("snapshot").path("baseHeight").asLong(),
                    status.path("height").asLong(),
                    BlockHash.fromHex(status.path("tip").asText()));
        } catch (IOException | IllegalArgumentException | MalformedException e) {
            throw notANode(e);
        }
    }

    @Override
    public Genesis genesis() {
        try {
            return GenesisDocument.parse(new String(get("/genesis"), StandardCharsets.UTF_8));
        } catch (InvalidGenesisException e) {
            throw notANode(e);
        }
    }

    @Override
    public List<Certificate> certificates(long from) {
        return packed("/chain/certificates?from=" + from, Certificate::read);
    }

    @Override
    public List<Block> blocks(long from) {
        return packed("/chain/raw?from=" + from + "&limit=1000", Block::read);
    }

    @Override
    public Optional<byte[]> baseProof(long height) {
        return find("/history/base?height=" + height);
    }

    @Override
    public Optional<byte[]> statePage(long height, byte[] after) {
        return find("/history/state?height=" + height
                + (after.length == 0 ? "" : "&after=" + HexFormat.of().formatHex(after)));
    }

    /** Tells the node to delete no block above a height. */
    void holdAbove(long height, Optional<String> adminKey) {
        String path = "/history/backup/" + height;
        Map<String, String> headers =
                adminKey.map(key -> Map.of(NodeApi.ADMIN_KEY_HEADER, key)).orElse(Map.of());
        bodyOf(path, call("PUT", path, headers));
    }

    private <T> List<T> packed(String path, Function<ByteReader, T> element) {
        ByteReader page = new ByteReader(get(path));
        List<T> elements = new ArrayList<>();
        try {
            while (page.remaining() > 0) {
                elements.add(element.apply(page));
            }
        } catch (MalformedException e) {
            throw notANode(e);
        }
        return elements;
    }

    private byte[] get(String path) {
        return bodyOf(path, call("GET", path, Map.of()));
    }

    /** Empty if the node lacks the data. */
    private Optional<byte[]> find(String path) {
        NodeAnswer answer = call("GET", path, Map.of());
        return answer.status() == 404 ? Optional.empty() : Optional.of(bodyOf(path, answer));
    }

    private byte[] bodyOf(String path, NodeAnswer answer) {
        if (!answer.isSuccess()) {
            throw new MaintenanceException(node.url() + path + " answers with " + answer);
        }
        return answer.body();
    }

    private NodeAnswer call(String method, String path, Map<String, String> headers) {
        try {
            return node.send(method, path, headers, new byte[0]);
        } catch (NoAnswerException | RouteException e) {
            throw new MaintenanceException(String.valueOf(e.getMessage()));
        }
    }

    private MaintenanceException notANode(Exception why) {
        return new MaintenanceException(node.url() + " does not respond like a node: " + why.getMessage() + ".");
    }
}
