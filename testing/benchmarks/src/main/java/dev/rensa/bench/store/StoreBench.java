package dev.rensa.bench.store;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.start.StartBench;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.Packaging;
import dev.rensa.protocol.genesis.Genesis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** (d) Memory, time to connect a block and time to start, as the chain and the number of accounts grow. */
public final class StoreBench {

    private static final int TRANSFERS_PER_BLOCK = 10_000;

    private static final int SMALL_ACCOUNTS = 10_000;

    /** Checkpoint intervals after which the JIT compilers are done. */
    private static final int COMPILING_INTERVALS = 5;

    private static final double MEBIBYTE = 1L << 20;

    private final Report report;
    private final Path work;
    private final int seconds;
    private final Genesis genesis = BenchNetworks.easiest();
    private final List<FundedAccount> senders = BenchNetworks.senders();
    private BlockStream.@Nullable Cost small;

    /**
     * @param work where stores are kept for the next run
     * @param seconds how long blocks are connected to each ledger
     */
    public StoreBench(Report report, Path work, int seconds) {
        this.seconds = seconds;
        this.report = report;
        this.work = work;
    }

    /** Measures a chain of so many blocks without transactions. */
    public void runBlocks(int blocks) {
        Path folder = ChainFiles.kept(work.resolve("blocks-" + blocks), f -> {
            report.progress("making a chain of %,d blocks".formatted(blocks));
            try (BenchLedger chain = open(f)) {
                for (int i = 0; i < blocks; i++) {
                    chain.connect(chain.next(List.of()));
                }
            }
        });
        measure(folder, "%,d blocks".formatted(blocks), SMALL_ACCOUNTS, false);
    }

    /** Measures a chain that gave coins to so many accounts. */
    public void runAccounts(int accounts) {
        measure(ledgerOf(accounts), "%,d accounts".formatted(accounts), accounts, accounts == SMALL_ACCOUNTS);
    }

    private Path ledgerOf(int accounts) {
        return ChainFiles.kept(work.resolve("accounts-" + accounts), f -> {
            report.progress("making a ledger of %,d accounts".formatted(accounts));
            TransferMaker maker = new TransferMaker(genesis, senders, accounts);
            try (BenchLedger chain = open(f)) {
                for (int made = 0; made < accounts; made += TRANSFERS_PER_BLOCK) {
                    chain.connect(chain.next(maker.unsigned(made, Math.min(TRANSFERS_PER_BLOCK, accounts - made))));
                }
            }
        });
    }

    /** Measures a copy, so that every run starts from the same store. */
    private void measure(Path kept, String size, int accounts, boolean isSmall) {
        BlockStream.Cost base = smallLedger();
        Path folder = copyOf(kept);
        if (!isSmall) {
            BlockStream.Cost cost = stream(folder, accounts);
            report(cost, size);
            report.add(Figure.of(
                    "d",
                    "against %,d accounts, %s".formatted(SMALL_ACCOUNTS, size),
                    cost.median() / base.median(),
                    "times",
                    "median; mean %.2f, CPU time of all threads %.2f"
                            .formatted(cost.mean() / base.mean(), cost.cpu() / base.cpu())));
        }
        measureProcess(folder, size);
        ChainFiles.delete(folder);
    }

    /** The ledger that all others are compared with. The JIT compilers must not make it look slow. */
    private BlockStream.Cost smallLedger() {
        if (small == null) {
            Path kept = ledgerOf(SMALL_ACCOUNTS);
            try (BlockStream stream = streamOn(copyOf(kept), SMALL_ACCOUNTS)) {
                for (int i = 0; i < COMPILING_INTERVALS; i++) {
                    stream.warmUp();
                }
            }
            small = stream(copyOf(kept), SMALL_ACCOUNTS);
            report(small, "%,d accounts".formatted(SMALL_ACCOUNTS));
        }
        return small;
    }

    private BlockStream.Cost stream(Path folder, int accounts) {
        try (BlockStream stream = streamOn(folder, accounts)) {
            return stream.measure(seconds);
        }
    }

    private BlockStream streamOn(Path folder, int accounts) {
        return new BlockStream(folder.resolve("node-0"), genesis, senders, accounts);
    }

    private Path copyOf(Path kept) {
        Path copy = work.resolve("run-d");
        ChainFiles.delete(copy);
        ChainFiles.copy(kept, copy);
        return copy;
    }

    private void report(BlockStream.Cost cost, String size) {
        report.add(Figure.of(
                "d",
                "connecting a block, " + size,
                cost.median(),
                "ms",
                "median of %,d with %,d transfers, signatures apart; mean %.1f, worst %.1f"
                        .formatted(cost.blocks(), BlockStream.TRANSFERS_PER_BLOCK, cost.mean(), cost.worst())));
        report.add(Figure.of(
                "d",
                "CPU time per block, " + size,
                cost.cpu(),
                "ms",
                "all threads; the last state root took %,.0f ms".formatted(cost.root())));
    }

    private void measureProcess(Path folder, String size) {
        try (LocalNetwork network = new LocalNetwork(folder, 1, genesis, Map.of("rensa.mining.enabled", "false"))) {
            LocalNode node = network.nodes().getFirst();
            report.add(StartBench.startToReady("d", size, node, Packaging.selected()));
            node.start();
            node.awaitReady();
            collectGarbage(node.processId());
            report.add(Figure.of(
                    "d",
                    "heap after collection, " + size,
                    node.metric("jvm_memory_used_bytes{area=\"heap\"") / MEBIBYTE,
                    "MiB",
                    ""));
            report.add(Figure.of("d", "resident memory, " + size, node.residentMebibytes(), "MiB", ""));
        }
    }

    private BenchLedger open(Path folder) {
        return new BenchLedger(
                folder.resolve("node-0"), genesis, senders.getFirst().publicKey());
    }

    private static void collectGarbage(long process) {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        try {
            Process collection = new ProcessBuilder(jcmd.toString(), Long.toString(process), "GC.run")
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!collection.waitFor(1, TimeUnit.MINUTES) || collection.exitValue() != 0) {
                throw new IllegalStateException("the node's garbage could not be collected by " + jcmd);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
