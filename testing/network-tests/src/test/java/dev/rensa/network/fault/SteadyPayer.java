package dev.rensa.network.fault;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Pays from one wallet without a pause. After a failure it repeats the request at the next replica, as a balancer would. */
final class SteadyPayer implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(200);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ObjectMapper json = new ObjectMapper();
    private final List<LocalWallet> replicas;
    private final String path;
    private final String body;
    private final AtomicLong paid = new AtomicLong();
    private final Thread thread;
    private volatile boolean takesOrders = true;
    private volatile String lastAnswer = "none";

    /** Each payment is 1 mon, and goes to the first of the replicas until that one fails. */
    SteadyPayer(List<LocalWallet> replicas, String wallet, String recipient) {
        this.replicas = replicas;
        this.path = "/wallets/" + wallet + "/transfers";
        this.body = "{\"recipient\":\"" + recipient + "\",\"amount\":1}";
        this.thread = Thread.startVirtualThread(this::run);
    }

    long paid() {
        return paid.get();
    }

    void awaitPaid(long count) {
        Await.until(count + " final payments", Patience.BOUND, () -> lastAnswer, () -> paid() >= count);
    }

    /** Completes the present payment, and returns the number of all. */
    long finish() {
        takesOrders = false;
        Await.until("the last payment is final", Patience.BOUND, () -> lastAnswer, () -> !thread.isAlive());
        return paid();
    }

    private void run() {
        int turn = 0;
        try {
            while (takesOrders) {
                while (!isFinalAt(replicas.get(turn % replicas.size()))) {
                    turn++;
                    LockSupport.parkNanos(AFTER_FAILURE.toNanos());
                }
                paid.incrementAndGet();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isFinalAt(LocalWallet replica) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(replica.url().resolve(path))
                .timeout(TIMEOUT)
                .header("X-Rensa-Api-Key", LocalService.ADMIN_KEY)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", "order-" + paid())
                .header("Prefer", "wait=2")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            lastAnswer =
                    http.send(request, HttpResponse.BodyHandlers.ofString()).body();
            return json.readTree(lastAnswer).path("state").asText().equals("final");
        } catch (IOException e) {
            lastAnswer = e.toString();
            return false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
