package dev.rensa.client;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server that gives prepared answers in their order, and repeats the last one. */
final class ScriptedWallet implements AutoCloseable {

    static final String KEY = "rensa_very-secret";

    /** Closes the connection after it has read the request. */
    static final HttpHandler LOST = HttpExchange::close;

    record Request(String line, Headers headers, String body, long nanos) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();

    private final Queue<HttpHandler> answers = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    ScriptedWallet() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String line = exchange.getRequestMethod() + " " + exchange.getRequestURI();
            requests.add(new Request(line, exchange.getRequestHeaders(), body, System.nanoTime()));
            (answers.size() > 1 ? answers.remove() : answers.element()).handle(exchange);
        });
        server.start();
    }

    static HttpHandler answer(int status, String body, String... headers) {
        return exchange -> {
            for (int i = 0; i < headers.length; i += 2) {
                exchange.getResponseHeaders().add(headers[i], headers[i + 1]);
            }
            // Small answers on a kept connection wait for a delayed acknowledgement.
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            exchange.close();
        };
    }

    static HttpHandler problem(int status, String code, String... headers) {
        return answer(status, "{'code':'" + code + "','detail':'because','operation':1}", headers);
    }

    static HttpHandler payment(String state) {
        return answer(200, "{'id':'p1','state':'" + state + "','reasonCode':'account-frozen','new':[{'field':1.5}]}");
    }

    void answers(HttpHandler... script) {
        requests.clear();
        answers.clear();
        answers.addAll(List.of(script));
    }

    Rensa.Builder client() {
        return Rensa.builder("http://127.0.0.1:" + server.getAddress().getPort() + "/")
                .apiKey("\uFEFF" + KEY + "\n")
                .retryTime(Duration.ofMinutes(1));
    }

    List<String> header(String name) {
        return requests.stream()
                .map(request -> request.headers().getFirst(name))
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
