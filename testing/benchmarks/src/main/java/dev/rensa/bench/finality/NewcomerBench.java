package dev.rensa.bench.finality;

import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.line.Lines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** (v) A new node fetches all blocks from four validators over a lossy line. Plain TCP uses an equal line meanwhile. */
final class NewcomerBench {

    private static final Duration BOUND = Duration.ofMinutes(10);

    private NewcomerBench() {}

    static void run(Report report, Path directory, DefaultNetwork validators, long ledgerBytes) {
        List<LocalNode> sources = validators.network().nodes();
        long height = sources.getFirst().client().status().height();
        try (Lines lines = new Lines();
                LocalNetwork alone =
                        new LocalNetwork(directory, 1, validators.genesis(), Map.of("rensa.sync.mode", "full"))) {
            LocalNode newcomer = alone.nodes().getFirst();
            lines.connect(Stream.concat(Stream.of(newcomer), sources.stream()).toList());
            lines.to(0).imitateLoss();
            // The common pool has one thread on two cores, and the HTTP client delivers its answers there.
            CompletableFuture<Long> plain =
                    CompletableFuture.supplyAsync(() -> copyNanos(ledgerBytes), Thread::startVirtualThread);
            newcomer.start();
            Await.until(
                    "the newcomer dials",
                    BOUND,
                    () -> "see " + newcomer.log(),
                    () -> lines.to(0).carriedBytes() > 0);
            long beganNanos = System.nanoTime();
            newcomer.awaitLive();
            Await.until(
                    "the newcomer has all blocks",
                    BOUND,
                    Duration.ofMillis(200),
                    alone::summary,
                    () -> newcomer.client().status().height() >= height);
            double nanos = (double) (System.nanoTime() - beganNanos);
            String note = "%.1f MB in %.0f s".formatted(ledgerBytes / 1e6, nanos / 1e9);
            report.add(Figure.of("v", "a newcomer on a lossy line ÷ plain TCP", nanos / plain.join(), "×", note));
        }
    }

    private static long copyNanos(long bytes) {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (Lines lines = new Lines();
                ServerSocket server = new ServerSocket(0, 1, loopback);
                Socket receiver = new Socket(loopback, lines.route(0, 1, server.getLocalPort()));
                Socket sender = server.accept();
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            lines.to(0).imitateLoss();
            long beganNanos = System.nanoTime();
            var _ = thread.submit(() ->
                    new ByteArrayInputStream(new byte[Math.toIntExact(bytes)]).transferTo(sender.getOutputStream()));
            receiver.getInputStream().skipNBytes(bytes);
            return System.nanoTime() - beganNanos;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
