package dev.rensa.bench.submission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** CPU time of a signature check in this JVM, and of another JVM on Linux. */
final class CpuTimes {

    /** The time of a compiler thread that has ended could not be subtracted. */
    static final String KEEP_COMPILER_THREADS = "-XX:-UseDynamicNumberOfCompilerThreads";

    /** USER_HZ is 100. */
    private static final long NANOS_A_TICK = 10_000_000;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final List<Transaction> SAMPLES = IntStream.range(0, 1_500)
            .mapToObj(FundedAccount::new)
            .map(account -> account.transfer(BlockHash.ZERO, account.publicKey(), Amount.ofMon(1), Amount.ZERO))
            .toList();

    private CpuTimes() {}

    /** One plain check while all cores are busy, as in a node under load: cores that share hardware slow each other. */
    static double signatureCheckNanos() {
        return IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .mapToDouble(_ -> checkSamples())
                .average()
                .orElseThrow();
    }

    private static double checkSamples() {
        long before = THREADS.getCurrentThreadCpuTime();
        boolean valid = SAMPLES.stream().allMatch(sample -> sample.isSignedFor(BlockHash.ZERO));
        long nanos = THREADS.getCurrentThreadCpuTime() - before;
        assertThat(valid).as("all signatures are valid").isTrue();
        return (double) nanos / SAMPLES.size();
    }

    /** The time of a JVM since its start, without its JIT compilers, whose work ends when it is warm. */
    static long nanosWithoutCompilers(long processId) throws IOException {
        Path process = Path.of("/proc", Long.toString(processId));
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            long compilers = threads.mapToLong(CpuTimes::compilerTicks).sum();
            return (ticks(Files.readString(process.resolve("stat"))) - compilers) * NANOS_A_TICK;
        }
    }

    private static long compilerTicks(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            // Linux keeps 15 characters of "C2 CompilerThread0".
            return stat.contains(" CompilerThre") ? ticks(stat) : 0;
        } catch (IOException threadHasEnded) {
            return 0;
        }
    }

    /** User and system time: fields 14 and 15 of proc_pid_stat(5). Field 2 is the name, which may contain spaces. */
    private static long ticks(String stat) {
        String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(afterName[11]) + Long.parseLong(afterName[12]);
    }
}
