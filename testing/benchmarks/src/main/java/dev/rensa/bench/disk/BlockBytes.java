package dev.rensa.bench.disk;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import java.nio.file.Path;

/** The lasting bytes of a block and of a coin payment on an archive node. They need a chain with old blocks. */
public final class BlockBytes {

    /** The newest 3,000 blocks take more space, so the first size is taken after them. */
    private static final long BLOCKS = 5_000;

    private static final int PAYMENTS_PER_BLOCK = 2;

    private BlockBytes() {}

    public static void measure(Report report, Path directory) {
        double block = bytesPerBlock(directory.resolve("empty-blocks"), 0);
        double withPayments = bytesPerBlock(directory.resolve("used-blocks"), PAYMENTS_PER_BLOCK);
        report.add(Figure.of("node: coin payment", (withPayments - block) / PAYMENTS_PER_BLOCK, "bytes"));
        report.add(Figure.of("node: block", block, "bytes").withNote("an old block of four validators"));
    }

    private static double bytesPerBlock(Path node, int payments) {
        try (AgedLedger ledger = new AgedLedger(node, payments)) {
            ledger.growTo(BLOCKS);
            long before = compactedBytes(node);
            ledger.growTo(2 * BLOCKS);
            return (double) (compactedBytes(node) - before) / BLOCKS;
        }
    }

    private static long compactedBytes(Path node) {
        return LedgerBytes.of(node).values().stream().mapToLong(Long::longValue).sum();
    }
}
