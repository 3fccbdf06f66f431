package dev.rensa.bench.age;

import dev.rensa.bench.store.ChainFiles;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.ValidatorKeys;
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

/** Packaged nodes on a generated chain. Each time includes the start of the processes that it needs. */
final class AgedNetwork {

    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration FINALITY_PAUSE = Duration.ofMillis(2);
    private static final String TRUSTED_BLOCK = "rensa.trusted-block";

    private final Path kept;
    private final Path directory;
    private final Path backup;

    /** The seconds that each task has taken. */
    record Times(double backup, double join, double restore) {}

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
        double backupSeconds;
        double joinSeconds;
        try (LocalNetwork network = validators(directory.resolve("running"), Map.of())) {
            List<LocalNode> nodes = network.nodes();
            nodes.subList(0, nodes.size() - 1).forEach(node -> giveChain(kept, network, node));
            network.start(nodes.size() - 1);
            LocalNode first = nodes.getFirst();
            backupSeconds = seconds(() -> run(
                    first, "backup", backup.toString(), "--from", first.url().toString()));
            joinSeconds = seconds(() -> join(network));
        }
        try (LocalNetwork network = validators(directory.resolve("restored"), Map.of())) {
            return new Times(backupSeconds, joinSeconds, seconds(() -> restore(network)));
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
    private static void join(LocalNetwork network) {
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
    }

    private void restore(LocalNetwork network) {
        LocalNode first = network.nodes().getFirst();
        String setting = run(first, "restore", backup.toString())
                .split(TRUSTED_BLOCK + "=", -1)[1]
                .strip();
        network.nodes().forEach(node -> node.set(TRUSTED_BLOCK, setting));
        network.start(AgedLedger.VALIDATORS);
        payUntilFinal(network, new FundedAccount(AgedLedger.ACCOUNTS + 1));
    }

    static void payUntilFinal(LocalNetwork network, FundedAccount payer) {
        LocalNode first = network.nodes().getFirst();
        String id = pay(first, payer).id().toHex();
        Await.until(
                "the payment is final",
                BOUND,
                FINALITY_PAUSE,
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

    private String run(LocalNode node, String... arguments) {
        Path output = directory.resolve(arguments[0] + ".log");
        int status = node.command(output, arguments).awaitEnd(BOUND);
        try {
            String text = Files.readString(output);
            if (status != 0) {
                throw new IllegalStateException(arguments[0] + " has failed: " + text);
            }
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static double seconds(Runnable task) {
        long began = System.nanoTime();
        task.run();
        return (System.nanoTime() - began) / 1e9;
    }
}
