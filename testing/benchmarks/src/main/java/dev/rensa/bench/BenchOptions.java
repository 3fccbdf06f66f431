package dev.rensa.bench;

import dev.rensa.bench.finality.FinalityBench;
import dev.rensa.bench.sales.SalesPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a run measures.
 *
 * @param withCometBft whether {@code finality}, {@code submission} and {@code links} also measure CometBFT
 * @param finality the sizes of {@code finality} and {@code links}
 * @param requests single requests in a round of {@code submission}
 * @param diskPayments payments per wallet in a step of {@code disk}
 * @param ceilingTime how long the machine's rate of signature checks is measured
 * @param markdown a file for the table
 */
record BenchOptions(
        List<Part> parts,
        boolean withCometBft,
        SalesPlan sales,
        FinalityBench.Plan finality,
        int requests,
        int diskPayments,
        Duration ceilingTime,
        Optional<Path> markdown) {}
