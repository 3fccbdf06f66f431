package dev.rensa.bench.backup;

import dev.rensa.bench.database.ServiceTables;
import dev.rensa.bench.network.DefaultNetwork;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.NewWallet;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.ServiceProcess;
import dev.rensa.protocol.address.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** (s) The wallet's commands {@code backup} and {@code restore} as processes with a heap of 512 MiB, on SQLite. */
public final class BackupBench {

    /** Their rows are far larger than the window of gzip, so copies of them compress no better than new ones. */
    private static final int REAL_PAYMENTS = 1_000;

    private static final int CUSTOMERS = 20;

    /** For both databases, the backup, and the sorting of an index. */
    private static final long DISK_PER_PAYMENT = 2_500;

    private static final Duration BOUND = Duration.ofHours(3);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Report report;
    private final Path directory;
    private final int payments;

    /** A request, which can be repeated in another wallet service. */
    private record Order(String customer, String recipient, int number, String key) {
        String sendTo(LocalWallet wallet) {
            return wallet.client()
                    .wallets()
                    .get(customer)
                    .pay(Coins.ofMon(100 + number * 7919L % 5_000), recipient)
                    .memo("order " + (100_000 + number))
                    .idempotencyKey(key)
                    .send()
                    .id();
        }
    }

    /** The payments are rounded up to whole copies of the real ones. */
    public BackupBench(Report report, Path directory, int payments) {
        this.report = report;
        this.directory = directory;
        this.payments = Math.ceilDiv(payments, REAL_PAYMENTS) * REAL_PAYMENTS;
    }

    public void run() {
        try (DefaultNetwork network = new DefaultNetwork(directory, 1, List.of(), Map.of());
                LocalWallet next = new LocalWallet(network.network(), "restored", Map.of())) {
            requireDisk();
            LocalWallet first = network.startWithWallet(Map.of());
            List<Order> orders = orders(network, first);
            List<String> ids = send(orders, first);
            new ServiceTables("jdbc:sqlite:" + database("wallet"))
                    .awaitZero("all payments are final", "SELECT COUNT(*) FROM sent WHERE state <> 'final'");
            first.close();
            backUpAndRestore(first, next);
            next.start();
            next.awaitReady();
            if (!send(orders, next).equals(ids)) {
                throw new IllegalStateException("the restored wallet has forgotten an idempotency key");
            }
            report.progress(String.format(Locale.ROOT, "the restored wallet knows all %,d real requests", ids.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void requireDisk() throws IOException {
        long needed = payments * DISK_PER_PAYMENT;
        if (Files.getFileStore(directory).getUsableSpace() < needed) {
            throw new IllegalStateException(String.format(
                    Locale.ROOT, "%s needs %.1f GB of free space. Choose fewer --payments.", directory, needed / 1e9));
        }
    }

    /** A tenth pay a shop in the same wallet service, which also stores them as received. */
    private static List<Order> orders(DefaultNetwork network, LocalWallet wallet) {
        List<RensaWallet> customers = IntStream.range(0, CUSTOMERS)
                .mapToObj(number -> network.fundedWallet("customer " + number))
                .toList();
        String shop =
                wallet.client().wallets().create(NewWallet.labelled("shop")).address();
        String elsewhere = new Address(network.genesis().addressPrefix(), new FundedAccount(0).publicKey()).toString();
        return IntStream.range(0, REAL_PAYMENTS)
                .mapToObj(number -> new Order(
                        customers.get(number % CUSTOMERS).id(),
                        number < REAL_PAYMENTS / 10 ? shop : elsewhere,
                        number,
                        UUID.randomUUID().toString()))
                .toList();
    }

    private static List<String> send(List<Order> orders, LocalWallet wallet) {
        return orders.stream()
                .gather(Gatherers.mapConcurrent(CUSTOMERS, order -> order.sendTo(wallet)))
                .toList();
    }

    private void backUpAndRestore(LocalWallet first, LocalWallet next) throws IOException {
        report.progress(String.format(Locale.ROOT, "writing %,d payments", payments));
        CopiedHistory history = new CopiedHistory(database("wallet"));
        history.addCopies(payments / REAL_PAYMENTS - 1);
        Files.writeString(directory.resolve("passphrase"), UUID.randomUUID().toString());
        measure(first, "backup");
        try (Stream<Path> files = Files.list(directory.resolve("backups"))) {
            addSize("backup", files.mapToLong(file -> file.toFile().length()).sum());
        }
        measure(next, "restore");
        addSize("restored database", Files.size(database("restored")));
        long restored = history.requireSameIn(database("restored"));
        if (restored != payments) {
            throw new IllegalStateException(restored + " of " + payments + " payments were restored");
        }
    }

    private void measure(LocalWallet wallet, String command) throws IOException {
        Path output = directory.resolve(command + ".log");
        long start = System.nanoTime();
        ServiceProcess process = wallet.command(
                List.of("-Xmx512m"),
                output,
                command,
                directory.resolve("backups").toString(),
                "--passphrase-file",
                directory.resolve("passphrase").toString());
        DoubleAccumulator resident = new DoubleAccumulator((most, now) -> now > most ? now : most, 0);
        DoubleAccumulator cpuSeconds = new DoubleAccumulator(Math::max, 0);
        try {
            Await.until(command + " has ended", BOUND, PAUSE, output::toString, () -> {
                resident.accumulate(process.residentMebibytes());
                cpuSeconds.accumulate(process.cpuTime().toMillis() / 1e3);
                return !process.isAlive();
            });
        } finally {
            process.kill();
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        if (process.awaitEnd(PAUSE) != 0) {
            throw new IllegalStateException(command + " failed: " + Files.readString(output));
        }
        String note = String.format(
                Locale.ROOT,
                "%,d payments; %,.0f s of CPU time; at most %,.0f MiB resident",
                payments,
                cpuSeconds.get(),
                resident.get());
        report.add(Figure.of("s", "the wallet's " + command, seconds, "s", note));
    }

    private void addSize(String what, long bytes) {
        String note = String.format(Locale.ROOT, "%.2f GB in all", bytes / 1e9);
        report.add(Figure.of("s", what + ", per payment", (double) bytes / payments, "bytes", note));
    }

    private Path database(String wallet) {
        return directory.resolve(wallet).resolve("wallet.db");
    }
}
