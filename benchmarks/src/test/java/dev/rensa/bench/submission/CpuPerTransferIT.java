package dev.rensa.bench.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.bench.load.SignedLoad;
import dev.rensa.bench.load.Wrk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards the CPU time that a node needs per confirmed transfer. The unit is one signature check on the same machine at
 * the same time, so that the bounds do not depend on its speed.
 *
 * <p>The best round counts, because code that is not compiled yet and other programs only add time. The tests share one
 * node in a fixed order, so that each finds it equally warm in every run.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the CPU time of threads is read from /proc")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class CpuPerTransferIT {

    private static final double MAX_CHECKS_PACKED = 1.8;
    private static final double MAX_CHECKS_SINGLE = 3.2;

    private static final int BATCHES = 8;
    private static final int BATCH_SIZE = 1_000;
    private static final int TRANSFERS = BATCHES * BATCH_SIZE;

    /** The first ones are the warm-up. */
    private static final int MIN_ROUNDS = 6;

    /** Further rounds run only while the bound is missed. Noise passes, but a regression stays. */
    private static final int MAX_ROUNDS = 30;

    @TempDir
    static Path directory;

    private static MeasuredNode measured;

    @BeforeAll
    static void startNode() {
        // With one block per round, a slow machine does the same work as a fast one.
        measured = new MeasuredNode(directory, Map.of("rensa.mining.mode", "manual"));
        measured.node().start(List.of(CpuTimes.KEEP_COMPILER_THREADS));
        measured.node().awaitReady();
    }

    @AfterAll
    static void stopNode() {
        measured.close();
    }

    @Test
    @Order(1)
    void shouldConfirmPackedBatchesWithinTheBound() throws IOException {
        assertCost("packed batches", MAX_CHECKS_PACKED, () -> {
            SignedLoad load = measured.sign(BATCHES, BATCH_SIZE);
            return () -> IntStream.range(0, BATCHES)
                    .mapToObj(load::batch)
                    .forEach(measured.node().client()::submitPacked);
        });
    }

    @Test
    @Order(2)
    void shouldConfirmSingleRequestsWithinTheBound() throws IOException {
        assumeTrue(Wrk.isInstalled(), Wrk.MISSING);

        assertCost(
                "single requests",
                MAX_CHECKS_SINGLE,
                () -> Wrk.prepare(directory, measured.prepare(TRANSFERS))::replay);
    }

    private static void assertCost(String way, double bound, Supplier<Runnable> nextSubmission) throws IOException {
        long confirmedBefore = measured.confirmed();
        List<Double> costs = new ArrayList<>();
        while (costs.size() < MIN_ROUNDS || (costs.size() < MAX_ROUNDS && Collections.min(costs) > bound)) {
            costs.add(checksPerTransfer(nextSubmission.get()));
        }

        double best = Collections.min(costs);
        String result = "CPU time per transfer in signature checks, %s: best %s, bound %s, rounds %s"
                .formatted(
                        way,
                        text(best),
                        text(bound),
                        costs.stream().map(CpuPerTransferIT::text).toList());
        System.out.println(result);
        assertThat(measured.confirmed() - confirmedBefore).as("confirmed").isEqualTo((long) costs.size() * TRANSFERS);
        assertThat(best).as(result).isLessThanOrEqualTo(bound);
    }

    private static double checksPerTransfer(Runnable submission) throws IOException {
        long process = measured.node().processId();
        double checkBefore = CpuTimes.signatureCheckNanos();
        long nodeBefore = CpuTimes.nanosWithoutCompilers(process);
        submission.run();
        SingleRequestBench.mineAll(measured);
        long nodeNanos = CpuTimes.nanosWithoutCompilers(process) - nodeBefore;
        double checkNanos = (checkBefore + CpuTimes.signatureCheckNanos()) / 2;
        return nodeNanos / checkNanos / TRANSFERS;
    }

    private static String text(double checks) {
        return String.format(Locale.ROOT, "%.2f", checks);
    }
}
