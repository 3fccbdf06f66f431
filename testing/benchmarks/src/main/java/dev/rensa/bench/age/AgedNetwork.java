package dev.rensa.bench.age;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.bench.store.ChainFiles;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.ServiceProcess;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Supplier;

/** Packaged nodes on a generated chain. Each time includes the start of the processes that it needs. */
final class AgedNetwork {

    private static final Duration BOUND = Duration.ofMinutes(20);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration SHORT_PAUSE = Duration.ofMillis(5);
    private static final String TRUSTED_BLOCK = "rensa.trusted-block";

    private final Path kept;
    private final Path directory;
    private final Path backup;

    /**
     * What a task has taken.
     *
     * @param processorSeconds of the processes that it has started. Other programs on the machine hardly change it
     */
    record Cost(double seconds, double processorSeconds) {}

    record Times(Cost backup, Cost join, Cost restore) {}

    /**
     * Takes the folders.
     *
     * @param kept has the store {@code chain}, and a {@code backup} that lacks its last ten minutes
     */
    AgedNetwork(Path kept, Path directory) {
        this.kept = kept;
        this.directory = directory;
        this.backup = directory.resolve("backup");
    }

    Times measure() {
        ChainFiles.delete(directory);
        ChainFiles.copy(kept.resolve("backup"), backup);
        Cost backingUp;
        Cost joining;
        try (LocalNetwork network = validators(directory.resolve("running"), Map.of())) {
            List<LocalNode> running = network.nodes().subList(0, AgedLedger.VALIDATORS - 1);
            running.forEach(node -> giveChain(kept, network, node));
            start(running);
            LocalNode first = running.getFirst();
            backingUp = cost(() -> run(
                    first, "backup", backup.toString(), "--from", first.url().toString()));
            joining = cost(() -> join(network));
        }
        try (LocalNetwork network = validators(directory.resolve("restored"), Map.of())) {
            return new Times(backingUp, joining, cost(() -> restore(network)));
        }
    }

    /** Returns when each node has blocks and the others as its peers. A slow join is a result here, not a failure. */
    static void start(List<LocalNode> nodes) {
        nodes.forEach(LocalNode::start);
        for (LocalNode node : nodes) {
            Await.until(node.name() + " has blocks and peers", BOUND, PAUSE, () -> "see " + node.log(), () -> {
                try {
                    StatusView status = node.client().status();
                    return status.height() > 0 && status.peers() >= nodes.size() - 1;
                } catch (RuntimeException notListening) {
                    return false;
                }
            });
        }
    }

    static LocalNetwork validators(Path directory, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("rensa.discovery.interval", "1s");
        return LocalNetwork.ofValidators(
                directory, AgedLedger.VALIDATORS, AgedLedger.VALIDATORS, AgedLedger.GENESIS, all);
    }

    static void giveChain(Path kept, LocalNetwork network, LocalNode node) {
        Path data = network.directory().resolve(node.name());
        ChainFiles.copy(kept.resolve("chain"), data.resolve("chain"));
        try {
            // The generated store has no votes, so its validator would wait for all others.
            Files.createFile(data.resolve("first-start"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last validator has no chain. Slots pass only while there are payments. */
    private static Duration join(LocalNetwork network) {
        LocalNode first = network.nodes().getFirst();
        String key = ValidatorKeys.publicKey(AgedLedger.VALIDATORS - 1).toHex();
        FundedAccount payer = new FundedAccount(AgedLedger.ACCOUNTS);
        network.nodes().getLast().start();
        Await.until("the new validator votes", BOUND, PAUSE, network::summary, () -> {
            pay(first, payer);
            // It has signed none of the generated certificates.
            return first.client().validators().validators().stream()
                    .anyMatch(it -> it.nodeKey().equals(key) && it.voted() > 0);
        });
        return network.nodes().getLast().cpuTime();
    }

    private Duration restore(LocalNetwork network) {
        Path result = directory.resolve("restore.json");
        LocalNode first = network.nodes().getFirst();
        Duration command = run(first, "restore", backup.toString(), "--newest-state", "--result", result.toString());
        String setting = trustedBlockIn(result);
        network.nodes().forEach(node -> node.set(TRUSTED_BLOCK, setting));
        start(network.nodes());
        payUntilFinal(network, new FundedAccount(AgedLedger.ACCOUNTS + 1));
        return network.nodes().stream().map(LocalNode::cpuTime).reduce(command, Duration::plus);
    }

    private static String trustedBlockIn(Path result) {
        try {
            return new ObjectMapper()
                    .readTree(result.toFile())
                    .required("trustedBlock")
                    .asText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void payUntilFinal(LocalNetwork network, FundedAccount payer) {
        LocalNode first = network.nodes().getFirst();
        String id = pay(first, payer).id().toHex();
        Await.until(
                "the payment is final",
                BOUND,
                SHORT_PAUSE,
                network::summary,
                () -> first.client()
                        .transaction(id)
                        .filter(view -> view.block() != null)
                        .isPresent());
    }

    private static Transaction pay(LocalNode node, FundedAccount payer) {
        Transaction payment =
                payer.transfer(AgedLedger.NETWORK, ValidatorKeys.publicKey(0), Amount.ofMon(1), Amount.ZERO);
        node.client().submit(List.of(payment));
        return payment;
    }

    /** Returns the processor time of the command. Only a running process tells it. */
    private Duration run(LocalNode node, String... arguments) {
        ServiceProcess command = node.command(directory.resolve(arguments[0] + ".log"), arguments);
        LongAccumulator nanos = new LongAccumulator(Math::max, 0);
        Await.until("the command ends", BOUND, SHORT_PAUSE, () -> outputOf(arguments[0]), () -> {
            nanos.accumulate(command.cpuTime().toNanos());
            return !command.isAlive();
        });
        if (command.awaitEnd(BOUND) != 0) {
            throw new IllegalStateException(arguments[0] + " has failed: " + outputOf(arguments[0]));
        }
        return Duration.ofNanos(nanos.get());
    }

    private String outputOf(String command) {
        try {
            return Files.readString(directory.resolve(command + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Cost cost(Supplier<Duration> task) {
        long began = System.nanoTime();
        Duration processor = task.get();
        return new Cost((System.nanoTime() - began) / 1e9, processor.toNanos() / 1e9);
    }

    static double seconds(Runnable task) {
        long began = System.nanoTime();
        task.run();
        return (System.nanoTime() - began) / 1e9;
    }
}
