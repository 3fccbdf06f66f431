package dev.rensa.node.app.thread;

import dev.rensa.node.chain.block.SignatureChecks;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.SignatureVerifier;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Checks signatures on all cores. Blocks have priority over single transactions, and recently checked signatures are
 * skipped. When the queue is full, the caller checks a part itself. This slows the writer and its producers down to the
 * speed of the cores. A writer with nothing else to do checks a few transactions itself, which saves two wake-ups.
 */
public final class ParallelSignatureChecks implements SignatureChecks, AutoCloseable {

    /** About two milliseconds of work: long enough to be worth handing over, short enough to share a block evenly. */
    private static final int CHUNK = 64;

    /** A short list is shared among the cores too, because clients wait for it. */
    private static final int MIN_CHUNK = 8;

    /** About six transfers, or a third of a millisecond. */
    private static final int FEW_BYTES = 1_024;

    /** 524,288 transactions: a few seconds of work, and more than blocks and submissions bring at once. */
    private static final int MAX_WAITING_CHUNKS = 8_192;

    /**
     * After this time without single transactions, blocks are assumed to contain none that were checked before, as when
     * catching up.
     */
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final ThreadLocal<SignatureVerifier> VERIFIER =
            ThreadLocal.withInitial(SignatureVerifier::forOneThread);

    private static final Logger LOG = Logger.getLogger(ParallelSignatureChecks.class);

    private final Predicate<Transaction> signatureHolds;
    private final Executor writer;
    private final BooleanSupplier hasSpareTime;
    private final ThreadPoolExecutor workers;
    private final VerifiedIds verified = new VerifiedIds();

    /** When single transactions came last, as {@link System#nanoTime} counts it. */
    private volatile long singlesNanos = System.nanoTime() - QUIET_NANOS;

    /** The workers' queue limits both queues, because it has one entry for each of their chunks. */
    private final Queue<Runnable> ofBlocks = new ConcurrentLinkedQueue<>();

    private final Queue<Runnable> ofTransactions = new ConcurrentLinkedQueue<>();

    public ParallelSignatureChecks(BlockHash network, WriterThread writer) {
        this(
                transaction -> transaction.isSignedFor(network, VERIFIER.get()),
                writer,
                writer::hasSpareTime,
                Runtime.getRuntime().availableProcessors());
    }

    ParallelSignatureChecks(
            Predicate<Transaction> signatureHolds, Executor writer, BooleanSupplier hasSpareTime, int threads) {
        this.signatureHolds = signatureHolds;
        this.writer = writer;
        this.hasSpareTime = hasSpareTime;
        this.workers = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(MAX_WAITING_CHUNKS),
                Thread.ofPlatform().name("rensa-signatures-", 0).daemon().factory(),
                new ThreadPoolExecutor.CallerRunsPolicy());
    }

    @Override
    public void check(List<Transaction> transactions, Consumer<boolean[]> whenDone) {
        singlesNanos = System.nanoTime();
        List<Runnable> chunks = chunksOf(transactions, whenDone);
        if (isForWriter(transactions.stream().mapToLong(Transaction::size).sum())) {
            chunks.forEach(Runnable::run);
        } else {
            share(chunks, ofTransactions);
        }
    }

    @Override
    public <T> void check(
            Supplier<T> preparing, Function<T, List<Transaction>> signed, BiConsumer<T, boolean[]> whenDone) {
        share(List.of(() -> prepareAndCheck(preparing, signed, whenDone)), ofBlocks);
    }

    @Override
    public <T> void check(
            long bytes,
            Supplier<T> preparing,
            Function<T, List<Transaction>> signed,
            BiConsumer<T, boolean[]> whenDone) {
        if (isForWriter(bytes)) {
            prepareAndCheck(preparing, signed, whenDone);
        } else {
            check(preparing, signed, whenDone);
        }
    }

    private boolean isForWriter(long bytes) {
        return bytes <= FEW_BYTES && hasSpareTime.getAsBoolean();
    }

    private <T> void prepareAndCheck(
            Supplier<T> preparing, Function<T, List<Transaction>> signed, BiConsumer<T, boolean[]> whenDone) {
        T prepared;
        List<Transaction> transactions;
        try {
            prepared = preparing.get();
            transactions = signed.apply(prepared);
        } catch (RuntimeException | Error e) {
            fail("blocks cannot be checked", e);
            return;
        }
        List<Runnable> chunks = chunksOf(transactions, valid -> whenDone.accept(prepared, valid));
        share(chunks.subList(1, chunks.size()), ofBlocks);
        chunks.getFirst().run();
    }

    private void share(List<Runnable> chunks, Queue<Runnable> lane) {
        for (Runnable chunk : chunks) {
            lane.add(chunk);
            workers.execute(this::runNext);
        }
    }

    /** Returns at least one task. The last one to end reports the result. */
    private List<Runnable> chunksOf(List<Transaction> transactions, Consumer<boolean[]> whenDone) {
        boolean[] valid = new boolean[transactions.size()];
        int size = Math.clamp(Math.ceilDiv(valid.length, workers.getCorePoolSize()), MIN_CHUNK, CHUNK);
        int chunks = Math.ceilDiv(valid.length, size);
        if (chunks == 0) {
            return List.of(() -> writer.execute(() -> whenDone.accept(valid)));
        }
        boolean mayRepeat = System.nanoTime() - singlesNanos < QUIET_NANOS;
        AtomicInteger left = new AtomicInteger(chunks);
        List<Runnable> tasks = new ArrayList<>(chunks);
        for (int start = 0; start < valid.length; start += size) {
            int from = start;
            int to = Math.min(start + size, valid.length);
            tasks.add(() -> {
                if (checkRange(transactions, valid, from, to, mayRepeat)
                        // The counter's memory effects publish what each worker wrote to the array.
                        && left.decrementAndGet() == 0) {
                    writer.execute(() -> whenDone.accept(valid));
                }
            });
        }
        return tasks;
    }

    /** Called once per queued chunk. It runs whichever chunk is next at that time. */
    private void runNext() {
        Runnable chunk = ofBlocks.poll();
        if (chunk == null) {
            chunk = ofTransactions.poll();
        }
        if (chunk != null) {
            try {
                chunk.run();
            } catch (RejectedExecutionException e) {
                LOG.debug("the node is stopping; a validation result is dropped", e);
            }
        }
    }

    private boolean checkRange(List<Transaction> transactions, boolean[] valid, int from, int to, boolean mayRepeat) {
        try {
            for (int i = from; i < to; i++) {
                Transaction transaction = transactions.get(i);
                valid[i] = mayRepeat ? verifyOrRecall(transaction) : signatureHolds.test(transaction);
            }
            return true;
        } catch (RuntimeException | Error e) {
            fail("signatures cannot be checked", e);
            return false;
        }
    }

    /**
     * A failed check is a local failure, never the sender's. No result would be correct, so the writer stops the node.
     */
    private void fail(String what, Throwable cause) {
        writer.execute(() -> {
            throw new AssertionError(what, cause);
        });
    }

    private boolean verifyOrRecall(Transaction transaction) {
        if (verified.contains(transaction.id())) {
            return true;
        }
        boolean holds = signatureHolds.test(transaction);
        if (holds) {
            verified.add(transaction.id());
        }
        return holds;
    }

    @Override
    public void close() {
        workers.shutdownNow();
    }
}
