package dev.rensa.node.setup;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.node.chain.BusyNode;
import dev.rensa.node.chain.Chain;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Answers on loopback what {@code --accounts-of} asks a node. */
final class ServedChain {

    private ServedChain() {}

    static HttpServer serve(BusyNode busy) throws IOException {
        return serve(busy.chain());
    }

    static HttpServer serve(Chain chain) throws IOException {
        long height = chain.head().height();
        ByteWriter blocks = new ByteWriter(1 << 16);
        for (long h = 1; h <= height; h++) {
            Block block = chain.block(chain.canonicalHash(h).orElseThrow()).orElseThrow();
            blocks.writeBytes(block.toBytes());
        }
        return serve(chain.genesis(), height, blocks.toBytes());
    }

    static HttpServer serve(Genesis genesis, long height, byte[] blocks) throws IOException {
        Map<String, byte[]> answers = Map.of(
                "/genesis",
                GenesisDocument.of(genesis).toJson().getBytes(StandardCharsets.UTF_8),
                "/status",
                ("{\"height\": " + height + "}").getBytes(StandardCharsets.UTF_8),
                "/chain/raw",
                blocks);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] answer = answers.get(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return server;
    }
}
