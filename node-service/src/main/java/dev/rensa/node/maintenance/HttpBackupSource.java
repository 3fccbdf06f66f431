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
import dev.rensa.service.node.CommandHttp;
import dev.rensa.service.output.Printable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A running node, read by the public calls of its API. */
public final class HttpBackupSource implements BackupSource, AutoCloseable {

    /** For a whole response, so that a scheduled backup cannot hang. */
    private static final long TIMEOUT_SECONDS = 120;

    /** More than the largest block, and than a genesis document with a million accounts. */
    private static final long MAX_RESPONSE_BYTES = 256L << 20;

    /** A node under load asks its clients to come back. */
    private static final Set<Integer> BUSY = Set.of(429, 503);

    private static final int ATTEMPTS = 10;
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final int MAX_QUOTED_BYTES = 400;

    private final HttpClient http;
    private final String node;

    /** Takes the URL of a node's API. */
    public HttpBackupSource(String node) {
        this.node = node.replaceAll("/+$", "");
        this.http = CommandHttp.to(node, Duration.ofSeconds(10), MaintenanceException::new);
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

    /** Tells the node to delete no block above a height. Returns the reason if that has failed. */
    public Optional<String> holdAbove(long height, Optional<String> adminKey) {
        String path = "/history/backup/" + height;
        try {
            bodyOf(path, call(path, request -> {
                adminKey.ifPresent(key -> request.header(NodeApi.ADMIN_KEY_HEADER, key));
                return request.PUT(HttpRequest.BodyPublishers.noBody());
            }));
            return Optional.empty();
        } catch (MaintenanceException e) {
            return Optional.of(Printable.line("A node was not told where the backup ends. " + e.getMessage()));
        }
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
        return bodyOf(path, call(path, HttpRequest.Builder::GET));
    }

    /** Earlier releases do not know the path, and answer like a node that lacks the data. */
    private Optional<byte[]> find(String path) {
        HttpResponse<byte[]> answer = call(path, HttpRequest.Builder::GET);
        return answer.statusCode() == 404 ? Optional.empty() : Optional.of(bodyOf(path, answer));
    }

    private byte[] bodyOf(String path, HttpResponse<byte[]> answer) {
        byte[] body = answer.body();
        if (answer.statusCode() != 200) {
            throw new MaintenanceException(node + path + " answers with status " + answer.statusCode() + ": "
                    + new String(body, 0, Math.min(body.length, MAX_QUOTED_BYTES), StandardCharsets.UTF_8));
        }
        return body;
    }

    private HttpResponse<byte[]> call(String path, UnaryOperator<HttpRequest.Builder> method) {
        try {
            HttpRequest request = method.apply(HttpRequest.newBuilder(URI.create(node + path)))
                    .build();
            HttpResponse<byte[]> answer = send(request);
            for (int attempt = 1; attempt < ATTEMPTS && BUSY.contains(answer.statusCode()); attempt++) {
                Thread.sleep(PAUSE);
                answer = send(request);
            }
            return answer;
        } catch (ExecutionException e) {
            throw new MaintenanceException(node + " does not answer: " + e.getCause() + ".");
        } catch (TimeoutException e) {
            throw new MaintenanceException(node + path + " has not answered within " + TIMEOUT_SECONDS + " s.");
        } catch (IllegalArgumentException e) {
            throw new MaintenanceException(
                    "--from takes the URL of a node such as http://127.0.0.1:8081, not " + node + ".");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MaintenanceException("Interrupted.");
        }
    }

    private HttpResponse<byte[]> send(HttpRequest request)
            throws InterruptedException, ExecutionException, TimeoutException {
        return http.sendAsync(
                        request,
                        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_RESPONSE_BYTES))
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private MaintenanceException notANode(Exception why) {
        return new MaintenanceException(node + " does not respond like a node: " + why.getMessage() + ".");
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
