package dev.rensa.bench.finality;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.load.SharedHttp;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.transaction.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Packaged nodes as a {@link FinalChain}. */
final class RensaChain implements FinalChain {

    private static final String DATA = "data:";
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<LocalNode> nodes;

    /** Takes a network that runs. */
    RensaChain(LocalNetwork network) {
        this.nodes = network.nodes();
    }

    @Override
    public void listen(int validator, FinalBlocks listener) {
        HttpRequest request = HttpRequest.newBuilder(nodes.get(validator).url().resolve("/events?types=block"))
                .build();
        Stream<String> lines = SharedHttp.CLIENT
                .sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .join()
                .body();
        Thread.ofPlatform().daemon().start(() -> {
            try (lines) {
                lines.filter(line -> line.startsWith(DATA) && !line.equals(DATA + "{}"))
                        .forEach(line -> report(line, listener));
            } catch (UncheckedIOException _) {
                // The node has stopped. Before the end of a run, the driver misses its blocks and fails.
            }
        });
    }

    private static void report(String line, FinalBlocks listener) {
        try {
            JsonNode event = JSON.readTree(line.substring(DATA.length()));
            listener.committed(
                    event.path("height").asLong(),
                    event.path("transactionCount").asInt());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an event is not JSON: " + line, e);
        }
    }

    @Override
    public void submit(int validator, List<byte[]> transactions) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream(transactions.size() * transactions.getFirst().length);
        transactions.forEach(packed::writeBytes);
        BatchView answer = nodes.get(validator).client().submitPacked(packed.toByteArray());
        if (answer.rejected() > 0) {
            throw new IllegalStateException("a transaction was refused: "
                    + answer.rejections().getFirst().detail());
        }
    }

    @Override
    public List<byte[]> block(long height) {
        return nodes.getFirst().client().rawBlock(Long.toString(height)).transactions().stream()
                .map(Transaction::toBytes)
                .toList();
    }

    @Override
    public Duration cpuTime() {
        return nodes.stream()
                .filter(LocalNode::isRunning)
                .map(LocalNode::cpuTime)
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        nodes.stream().filter(LocalNode::isRunning).forEach(LocalNode::kill);
    }
}
