package dev.rensa.network.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.network.cluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Pays one coin about every second from a computer's only wallet. It never repeats a request, so every failure shows. */
final class SteadyPayments implements AutoCloseable {

    /** The members' network has no faucet, so {@code up} has written this key. */
    private static final String KEY = "-H \"X-Rensa-Api-Key: $(cat .rensa/wallet/admin.key)\" ";

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<JsonNode> answers = new CopyOnWriteArrayList<>();

    SteadyPayments(Computer payer, String recipient) {
        String wallet = payer.curl(KEY + Computer.WALLET + "/wallets")
                .requiredAt("/wallets/0/id")
                .asText();
        String request = """
            -H 'Content-Type: application/json' -H 'Prefer: wait=60' -d '{"recipient":"%s","coins":"1"}' %s/wallets/%s/transfers\
            """.formatted(recipient, Computer.WALLET, wallet);
        var _ = timer.scheduleWithFixedDelay(
                () -> answers.add(payer.curl(KEY + request + " -H 'Idempotency-Key: steady-" + answers.size() + "'")),
                0,
                1,
                TimeUnit.SECONDS);
    }

    /** Waits for a payment that begins after this call. All payments so far must be final. */
    void awaitAnother() {
        int wanted = count() + 2;
        Await.until("another payment", Duration.ofMinutes(3), () -> count() + " answers", () -> count() >= wanted);
        assertThat(answers)
                .filteredOn(answer -> !answer.path("state").asText().equals("final"))
                .isEmpty();
    }

    int count() {
        return answers.size();
    }

    @Override
    public void close() {
        timer.close();
    }
}
