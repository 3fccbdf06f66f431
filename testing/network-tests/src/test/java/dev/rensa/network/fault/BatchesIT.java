package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.PaymentOrder;
import dev.rensa.client.PaymentResult;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.view.Payment;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients send random orders of one list, alone and in batches, and many of them more than once. Meanwhile the wallet and
 * each validator are killed. Each order must be paid once. The orders come in stages, one for each kill, because the
 * clients would otherwise pay all of them while the first validator starts again.
 */
@Tag("long")
class BatchesIT {

    private static final int WALLETS = 5;
    private static final int ORDERS = 2_400;
    private static final int CLIENTS = 6;
    private static final int LARGEST_BATCH = 40;
    private static final Duration BOUND = Duration.ofMinutes(5);

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final FundedAccount founder = new FundedAccount(0);
    private final Genesis genesis = TestGenesis.ofValidators("batches", 4, 100, 1 << 20, List.of(founder));
    private final String shop = new Address(genesis.addressPrefix(), new FundedAccount(1).publicKey()).toString();

    /** The ids of the final payments that each key has got. */
    private final Map<String, Set<String>> paid = new ConcurrentHashMap<>();

    /** How many orders the clients may send. */
    private final AtomicInteger released = new AtomicInteger(1);

    private final AtomicBoolean hasEnded = new AtomicBoolean();

    @Test
    void shouldPayEachKeyOnceUnderKills(@TempDir Path directory) throws InterruptedException, ExecutionException {
        System.out.println("BatchesIT: -Dseed=" + seed);
        try (LocalNetwork network = LocalNetwork.ofValidators(directory, 4, 4, genesis, Map.of());
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            wallet.start();
            network.start(4);
            wallet.awaitReady();
            List<PaymentOrder> orders = orders(wallet.client(), network);
            List<Future<?>> clients = IntStream.range(0, CLIENTS)
                    .<Future<?>>mapToObj(
                            number -> threads.submit(() -> send(wallet.client(), orders, new Random(seed + number))))
                    .toList();

            try {
                killEach(Stream.concat(Stream.<LocalService>of(wallet, wallet), network.nodes().stream())
                        .toList());
                awaitPaid(ORDERS);
            } finally {
                hasEnded.set(true);
            }
            for (Future<?> client : clients) {
                client.get();
            }

            network.awaitAgreement();
            wallet.awaitAllWorkDone();
            assertThat(paid.values()).allSatisfy(ids -> assertThat(ids).hasSize(1));
            assertThat(Set.copyOf(paid.values())).hasSize(ORDERS);
            assertThat(network.nodes().getLast().client().account(shop).balance())
                    .isEqualTo(ORDERS);
        }
    }

    private void killEach(List<LocalService> services) {
        int stage = ORDERS / services.size();
        for (int killed = 0; killed < services.size(); killed++) {
            released.set((killed + 1) * stage);
            awaitPaid(killed * stage + stage / 4);
            services.get(killed).kill();
            System.out.println("BatchesIT: " + (released.get() - paid.size()) + " orders were unpaid at a kill");
            services.get(killed).start();
            services.get(killed).awaitReady();
        }
    }

    private void awaitPaid(int count) {
        Await.until(count + " orders are paid", BOUND, () -> paid.size() + " are", () -> paid.size() >= count);
    }

    private List<PaymentOrder> orders(Rensa rensa, LocalNetwork network) {
        List<RensaWallet> payers = IntStream.range(0, WALLETS)
                .mapToObj(number -> rensa.wallets().getOrCreate("payer-" + number))
                .toList();
        network.nodes()
                .getFirst()
                .client()
                .submit(payers.stream()
                        .map(payer -> Address.parse(payer.address(), genesis.addressPrefix())
                                .key())
                        .map(key -> founder.transfer(genesis.networkHash(), key, Amount.ofCoins(1), Amount.ZERO))
                        .toList());
        Await.until(
                "the payers have coins",
                BOUND,
                network::summary,
                () -> payers.getLast().coins().mon() > 0);
        return IntStream.range(0, ORDERS)
                .mapToObj(number ->
                        payers.get(number % WALLETS).pay(Coins.ofMon(1), shop).idempotencyKey("order-" + number))
                .toList();
    }

    /** Takes orders from around the first unpaid one, so that clients overlap and repeat paid ones. */
    private void send(Rensa rensa, List<PaymentOrder> orders, Random random) {
        while (!hasEnded.get()) {
            int first = (int) orders.stream()
                    .takeWhile(order -> paid.containsKey(order.idempotencyKey()))
                    .count();
            int end = released.get();
            int from = Math.clamp(first + random.nextInt(-LARGEST_BATCH / 2, LARGEST_BATCH), 0, end - 1);
            try {
                if (random.nextBoolean()) {
                    note(orders.get(from), orders.get(from).sendAndWait());
                } else {
                    int to = Math.min(end, from + 1 + random.nextInt(LARGEST_BATCH));
                    for (PaymentResult result : rensa.payments().sendAllAndWait(orders.subList(from, to))) {
                        note(result.order(), result.payment());
                    }
                }
            } catch (WalletUnavailableException | UnknownOutcomeException | NotFinalException _) {
                // The orders count as unpaid, so a client sends them again.
            }
        }
    }

    private void note(PaymentOrder order, Payment payment) {
        paid.computeIfAbsent(order.idempotencyKey(), _ -> ConcurrentHashMap.newKeySet())
                .add(payment.id());
    }
}
