package dev.rensa.bench.finality;

import dev.rensa.network.cluster.Await;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Sends rounds of signed transactions to validators, and finds out when each became final. For one thread. */
final class FinalityDriver {

    static final int CONNECTIONS = 2 * FinalChain.VALIDATORS;

    /** Requests whose transactions may wait for a block at full load. They are a second or two of work. */
    private static final int MAX_OPEN_REQUESTS = 32;

    private static final Duration BOUND = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(5);

    /**
     * A round at full load, from its first request until all validators have its last block.
     *
     * @param cpuMicros per transaction and validator
     */
    record FullRound(double perSecond, double cpuMicros, double perBlock) {}

    private record Sent(int validator, long nanos) {}

    /** What one validator has reported. Its listener's thread writes. */
    private static final class Reported {
        private final NavigableMap<Long, Long> nanosByHeight = new ConcurrentSkipListMap<>();
        private final AtomicLong transactions = new AtomicLong();

        void committed(long height, int count) {
            if (count > 0) {
                nanosByHeight.put(height, System.nanoTime());
                transactions.addAndGet(count);
            }
        }

        long lastNanos() {
            return nanosByHeight.lastEntry().getValue();
        }
    }

    /** Decides when a request is sent. */
    private interface Pace {
        /** Waits, and returns the moment from which the request's time counts. */
        long await(int request);
    }

    private final FinalChain chain;
    private final List<Reported> reported = new ArrayList<>();
    private final Map<ByteBuffer, Sent> unverified = new ConcurrentHashMap<>();
    private final AtomicLong sent = new AtomicLong();
    private long verifiedHeight;

    FinalityDriver(FinalChain chain, int validators) {
        this.chain = chain;
        for (int validator = 0; validator < validators; validator++) {
            reported.add(new Reported());
            chain.listen(validator, reported.getLast()::committed);
        }
    }

    /** From now on the last validator gets no requests, and no round waits for it. */
    void leaveOutLast() {
        verify();
        reported.removeLast();
    }

    /** Sends requests as fast as their transactions become final. Request {@code n} uses connection {@code n mod 8}. */
    FullRound atFullLoad(List<List<byte[]>> requests) {
        long maxOpen = (long) MAX_OPEN_REQUESTS * requests.getFirst().size();
        long sentBefore = sent.get();
        int blocksBefore = reported.getFirst().nanosByHeight.size();
        Duration cpuBefore = chain.cpuTime();
        long start = System.nanoTime();
        send(requests, _ -> {
            Await.until("blocks follow the load", BOUND, POLL, this::progress, () -> open() < maxOpen);
            return System.nanoTime();
        });
        long end = reported.stream().mapToLong(Reported::lastNanos).max().orElseThrow();
        double count = (double) (sent.get() - sentBefore);
        return new FullRound(
                count * 1e9 / (end - start),
                chain.cpuTime().minus(cpuBefore).toNanos() / 1e3 / count / reported.size(),
                count / (reported.getFirst().nanosByHeight.size() - blocksBefore));
    }

    /**
     * Sends a request every step. A late request counts from the moment at which it was due.
     *
     * @return the mean milliseconds from one block to the next
     */
    double atSteadyRate(List<List<byte[]>> requests, Duration step) {
        int blocksBefore = reported.getFirst().nanosByHeight.size();
        long start = System.nanoTime();
        send(requests, request -> {
            long due = start + request * step.toNanos();
            while (due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            return due;
        });
        return (reported.getFirst().lastNanos() - start)
                / 1e6
                / (reported.getFirst().nanosByHeight.size() - blocksBefore);
    }

    /**
     * Reads the blocks since the last call.
     *
     * @return the milliseconds from each transaction's request to its block on the same validator, ascending
     * @throws IllegalStateException unless each transaction that was sent is in these blocks exactly once
     */
    double[] verify() {
        List<Double> millis = new ArrayList<>();
        for (long height :
                reported.getFirst().nanosByHeight.tailMap(verifiedHeight, false).keySet()) {
            for (byte[] transaction : chain.block(height)) {
                Sent request = unverified.remove(ByteBuffer.wrap(transaction));
                if (request == null) {
                    throw new IllegalStateException("block " + height + " has a repeated or unknown transaction");
                }
                long finalNanos = reported.get(request.validator())
                        .nanosByHeight
                        .ceilingEntry(height)
                        .getValue();
                millis.add((finalNanos - request.nanos()) / 1e6);
            }
            verifiedHeight = height;
        }
        if (!unverified.isEmpty()) {
            throw new IllegalStateException(unverified.size() + " accepted transactions are in no block");
        }
        return millis.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    }

    private void send(List<List<byte[]>> requests, Pace pace) {
        try (ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS)) {
            IntStream.range(0, CONNECTIONS)
                    .mapToObj(connection -> CompletableFuture.runAsync(() -> send(requests, pace, connection), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        Await.until("every transaction is final on all validators", BOUND, POLL, this::progress, () -> open() <= 0);
    }

    private void send(List<List<byte[]>> requests, Pace pace, int connection) {
        int validator = connection % reported.size();
        for (int request = connection; request < requests.size(); request += CONNECTIONS) {
            Sent at = new Sent(validator, pace.await(request));
            List<byte[]> transactions = requests.get(request);
            sent.addAndGet(transactions.size());
            chain.submit(validator, transactions);
            transactions.forEach(transaction -> unverified.put(ByteBuffer.wrap(transaction), at));
        }
    }

    /** Transactions that were sent and are not final on the slowest validator. */
    private long open() {
        return sent.get()
                - reported.stream().mapToLong(it -> it.transactions.get()).min().orElseThrow();
    }

    private String progress() {
        return sent + " sent; final: "
                + reported.stream().map(it -> it.transactions).toList();
    }
}
