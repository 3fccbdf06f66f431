package dev.rensa.wallet.shop.sale.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.wallet.fixture.TestDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks every {@link BusinessRule} over five years, with the wallet's real code and the ledger's real rules.
 * {@code -Dsimulation.trace=true} prints each request and each change of a lot.
 */
@Tag("simulation")
class ShopYearsTest {

    private static final int FEW_SEEDS = 3;
    private static final int ALL_SEEDS = 200;

    static LongStream seeds() {
        long first = Long.getLong("seed", System.nanoTime());
        int percent = Integer.getInteger("simulation.percent", 0);
        int few = percent == 0 ? 1 : FEW_SEEDS;
        int count = Integer.getInteger("simulation.seeds", percent == 100 ? ALL_SEEDS : few);
        System.out.println("seeds " + first + " to " + (first + count - 1));
        return LongStream.range(first, first + count);
    }

    @ParameterizedTest(name = "-Dseed={0}")
    @MethodSource("seeds")
    void shouldKeepTheRulesOfTheBusiness(long seed, @TempDir Path directory) {
        TestDatabase.create(directory);

        assertThat(ShopYears.play(seed, directory))
                .as("rules broken with -Dseed=" + seed)
                .isEmpty();
    }

    @Test
    void shouldRepeatASeedExactly(@TempDir Path first, @TempDir Path second) {
        long seed = Long.getLong("seed", System.nanoTime());

        assertThat(trace(seed, second)).as("the second play of -Dseed=" + seed).isEqualTo(trace(seed, first));
    }

    private static List<String> trace(long seed, Path directory) {
        TestDatabase.create(directory);
        List<String> lines = new ArrayList<>();
        ShopYears.play(seed, directory, lines::add);
        return lines;
    }
}
