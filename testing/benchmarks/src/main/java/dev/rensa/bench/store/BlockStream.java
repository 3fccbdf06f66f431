package dev.rensa.bench.store;

import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.Transaction;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Connects ten blocks of 1,000 transfers per second to a ledger, the pace of a busy quorum network. State roots, flushes
 * and compactions run beside them, as in a node.
 */
final class BlockStream implements AutoCloseable {

    static final int TRANSFERS_PER_BLOCK = 1_000;
    static final int BLOCKS_PER_SECOND = 10;

    private static final long SPACING_NANOS = 1_000_000_000 / BLOCKS_PER_SECOND;

    private final RootThread roots = new RootThread();
    private final BenchLedger ledger;
    private final TransferMaker maker;
    private final int interval;
    private long nextTransfer;

    /** The CPU time for making blocks, which is not the ledger's work. */
    private long makingNanos;

    /**
     * What the blocks cost, in milliseconds. The first three are the writer's time for a block. That includes storing a
     * state root, and waiting for one that is late.
     *
     * @param cpu of all threads, per block
     * @param root the duration of the last state root
     */
    record Cost(int blocks, double median, double mean, double worst, double cpu, double root) {}

    BlockStream(Path dataDirectory, Genesis genesis, List<FundedAccount> senders, int accounts) {
        this.ledger = new BenchLedger(dataDirectory, genesis, senders.getFirst().publicKey(), roots);
        this.maker = new TransferMaker(genesis, senders, accounts);
        this.interval = Math.toIntExact(genesis.checkpointInterval());
        this.nextTransfer = senders.stream()
                .mapToLong(sender -> ledger.chain().account(sender.publicKey()).nextNonce())
                .sum();
    }

    /**
     * Measures whole checkpoint intervals. Each begins with its checkpoint, so that it includes one state root.
     *
     * @param seconds the least duration
     */
    Cost measure(int seconds) {
        warmUp();
        double[] millis = new double[Math.ceilDiv(seconds * BLOCKS_PER_SECOND, interval) * interval];
        long cpuBefore = cpuNanos();
        long began = System.nanoTime();
        for (int i = 0; i < millis.length; i++) {
            millis[i] = connectNext() / 1e6;
            pauseUntil(began + (i + 1) * SPACING_NANOS);
        }
        long ended = System.nanoTime();
        roots.takeAll();
        millis[millis.length - 1] += (System.nanoTime() - ended) / 1e6;
        Arrays.sort(millis);
        return new Cost(
                millis.length,
                millis[millis.length / 2],
                Arrays.stream(millis).sum() / millis.length,
                millis[millis.length - 1],
                (cpuNanos() - cpuBefore) / 1e6 / millis.length,
                roots.lastMillis());
    }

    /** Connects at least one interval without pauses, and stops below a checkpoint. */
    void warmUp() {
        for (int i = 1; i < interval || (ledger.chain().head().height() + 1) % interval != 0; i++) {
            connectNext();
        }
        roots.takeAll();
    }

    /** Returns the writer's time in nanoseconds. */
    private long connectNext() {
        long began = System.nanoTime();
        roots.takeFinished();
        if (!ledger.chain().isTemplateReady()) {
            roots.takeAll();
        }
        long rootNanos = System.nanoTime() - began;
        Block block = makeBlock();
        began = System.nanoTime();
        ledger.connect(block);
        return rootNanos + System.nanoTime() - began;
    }

    private Block makeBlock() {
        long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        List<Transaction> transfers = LongStream.range(nextTransfer, nextTransfer + TRANSFERS_PER_BLOCK)
                .mapToObj(maker::unsigned)
                .toList();
        nextTransfer += TRANSFERS_PER_BLOCK;
        Block block = ledger.next(transfers);
        makingNanos += ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
        return block;
    }

    private long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() - makingNanos;
    }

    private static void pauseUntil(long nanos) {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    @Override
    public void close() {
        roots.close();
        ledger.close();
    }
}
