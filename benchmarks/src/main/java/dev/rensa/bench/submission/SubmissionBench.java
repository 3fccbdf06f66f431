package dev.rensa.bench.submission;

import dev.rensa.bench.load.SignedLoad;
import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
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

    private static final int SENDERS_PER_CONNECTION = 8;
    private static final int BATCH = 1_000;

    /** Blocks once a second keep the mempool small. */
    private static final long HASHES_PER_SECOND = 60_000;

    private static final int BLOCK_BYTES = 16 << 20;

    /** A way of submitting: how many connections, how many transfers on each, and what sends one batch. */
    private record Format(String name, int connections, int batches, int batchSize, Sender sender) {}

    @FunctionalInterface
    private interface Sender {

        /** Returns what sends the batches of a load one by one and answers how many were accepted. */
        ToIntFunction<Integer> prepare(NodeClient node, SignedLoad load, String prefix);
    }

    private SubmissionBench() {}

    /** Measures with {@code transfers} a way. */
    public static void run(Report report, Path directory, int transfers) {
        List<Format> formats = List.of(
                new Format("JSON lines", 4, Math.max(1, transfers / 4 / BATCH), BATCH, SubmissionBench::lines),
                new Format("packed binary", 4, Math.max(1, transfers / 4 / BATCH), BATCH, SubmissionBench::packed));
        int connections = formats.stream().mapToInt(Format::connections).sum();
        // Each way twice: the first time warms the node up.
        List<FundedAccount> accounts = IntStream.range(0, 2 * connections * SENDERS_PER_CONNECTION)
                .mapToObj(FundedAccount::new)
                .toList();
        Genesis genesis = TestGenesis.of("bench", HASHES_PER_SECOND, BLOCK_BYTES, accounts);
        Map<String, String> settings = Map.of("rensa.mining.max-hashes-per-second", Long.toString(HASHES_PER_SECOND));
        try (LocalNetwork network = new LocalNetwork(directory, 1, genesis, settings)) {
            network.start(1);
            int first = 0;
            for (Format format : formats) {
                int width = format.connections() * SENDERS_PER_CONNECTION;
                measure(network, genesis, format, accounts.subList(first, first + width));
                double perSecond =
                        measure(network, genesis, format, accounts.subList(first + width, first + 2 * width));
                first += 2 * width;
                report.add(Figure.of(
                        "f",
                        "submission by " + format.name(),
                        perSecond,
                        "transfers/s",
                        report.ceilingAround(),
                        "%d connections, %d a request, client on the same machine"
                                .formatted(format.connections(), format.batchSize())));
            }
        }
    }

    private static double measure(LocalNetwork network, Genesis genesis, Format format, List<FundedAccount> accounts) {
        NodeClient node = network.nodes().getFirst().client();
        List<ToIntFunction<Integer>> senders = new ArrayList<>();
        for (int c = 0; c < format.connections(); c++) {
            List<FundedAccount> own = accounts.subList(c * SENDERS_PER_CONNECTION, (c + 1) * SENDERS_PER_CONNECTION);
            SignedLoad load = SignedLoad.sign(genesis, own, format.batches(), format.batchSize());
            senders.add(format.sender().prepare(node, load, genesis.addressPrefix()));
        }
        long began = System.nanoTime();
        long accepted = 0;
        try (ExecutorService threads = Executors.newFixedThreadPool(format.connections())) {
            List<Future<Integer>> answers = senders.stream()
                    .map(sender -> threads.submit(() -> IntStream.range(0, format.batches())
                            .map(sender::applyAsInt)
                            .sum()))
                    .toList();
            for (Future<Integer> answer : answers) {
                accepted += answer.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("submission by " + format.name() + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        long sent = (long) format.connections() * format.batches() * format.batchSize();
        if (accepted != sent) {
            throw new IllegalStateException(
                    "of %,d transfers by %s only %,d were accepted".formatted(sent, format.name(), accepted));
        }
        return accepted / seconds;
    }

    private static ToIntFunction<Integer> packed(NodeClient node, SignedLoad load, String prefix) {
        return batch -> node.submitPacked(load.batch(batch)).accepted();
    }

    /** The text is made beforehand: what is measured is the node. */
    private static ToIntFunction<Integer> lines(NodeClient node, SignedLoad load, String prefix) {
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
