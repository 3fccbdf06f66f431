package dev.rensa.bench.submission;

import dev.rensa.bench.load.SignedLoad;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.genesis.Genesis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** (f) Transfers a second that a node takes into its mempool, in both forms of a batch. */
public final class SubmissionBench {

    private static final int CONNECTIONS = 4;
    private static final int SENDERS_PER_CONNECTION = 8;
    private static final int BATCH = 1_000;

    /** Blocks once a second keep the mempool small. */
    private static final long HASHES_PER_SECOND = 60_000;

    private static final int BLOCK_BYTES = 16 << 20;

    @FunctionalInterface
    private interface Sender {

        /** Returns what sends the batches of a load one by one and answers how many were accepted. */
        ToIntFunction<Integer> prepare(NodeProbe node, SignedLoad load, String prefix);
    }

    private SubmissionBench() {}

    /** Measures with {@code transfers} per form. Both forms send the same transfers, because signing takes longest. */
    public static void run(Report report, Path directory, int transfers) {
        List<FundedAccount> accounts = IntStream.range(0, 2 * CONNECTIONS * SENDERS_PER_CONNECTION)
                .mapToObj(FundedAccount::new)
                .toList();
        Genesis genesis = TestGenesis.of("bench", HASHES_PER_SECOND, BLOCK_BYTES, accounts);
        int batches = Math.max(1, transfers / CONNECTIONS / BATCH);
        List<SignedLoad> loads = IntStream.range(0, 2 * CONNECTIONS)
                .mapToObj(i -> accounts.subList(i * SENDERS_PER_CONNECTION, (i + 1) * SENDERS_PER_CONNECTION))
                .map(own -> SignedLoad.sign(genesis, own, batches, BATCH))
                .toList();
        add(report, "JSON lines", measure(directory.resolve("lines"), genesis, SubmissionBench::lines, loads));
        add(report, "packed binary", measure(directory.resolve("packed"), genesis, SubmissionBench::packed, loads));
    }

    private static void add(Report report, String form, double perSecond) {
        String note = "%d connections, %d a request, client on the same machine".formatted(CONNECTIONS, BATCH);
        report.add(Figure.of("f", "submission by " + form, perSecond, "transfers/s", report.ceilingAround(), note));
    }

    /** Starts a new node. The first half of the loads only warms it up. */
    private static double measure(Path directory, Genesis genesis, Sender form, List<SignedLoad> loads) {
        Map<String, String> settings = Map.of("rensa.mining.max-hashes-per-second", Long.toString(HASHES_PER_SECOND));
        try (LocalNetwork network = new LocalNetwork(directory, 1, genesis, settings)) {
            network.start(1);
            NodeProbe node = network.nodes().getFirst().client();
            send(node, genesis, form, loads.subList(0, CONNECTIONS));
            return send(node, genesis, form, loads.subList(CONNECTIONS, loads.size()));
        }
    }

    /** Sends each load on a connection of its own, and returns the transfers per second. */
    private static double send(NodeProbe node, Genesis genesis, Sender form, List<SignedLoad> loads) {
        List<ToIntFunction<Integer>> senders = loads.stream()
                .map(load -> form.prepare(node, load, genesis.addressPrefix()))
                .toList();
        int batches = loads.getFirst().batches();
        long began = System.nanoTime();
        long accepted = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            List<Future<Integer>> answers = senders.stream()
                    .map(sender -> threads.submit(() ->
                            IntStream.range(0, batches).map(sender::applyAsInt).sum()))
                    .toList();
            for (Future<Integer> answer : answers) {
                accepted += answer.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("a batch could not be submitted", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        long sent = (long) CONNECTIONS * batches * BATCH;
        if (accepted != sent) {
            throw new IllegalStateException("of %,d transfers only %,d were accepted".formatted(sent, accepted));
        }
        return accepted / seconds;
    }

    private static ToIntFunction<Integer> packed(NodeProbe node, SignedLoad load, String prefix) {
        return batch -> node.submitPacked(load.batch(batch)).accepted();
    }

    /** The text is made beforehand: what is measured is the node. */
    private static ToIntFunction<Integer> lines(NodeProbe node, SignedLoad load, String prefix) {
        List<String> texts = new ArrayList<>();
        for (int batch = 0; batch < load.batches(); batch++) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < load.batchSize(); i++) {
                text.append(load.json(batch * load.batchSize() + i, prefix)).append('\n');
            }
            texts.add(text.toString());
        }
        return batch -> node.submitLines(texts.get(batch)).accepted();
    }
}
