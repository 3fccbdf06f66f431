package dev.rensa.bench.sales;

import dev.rensa.cli.local.ServiceKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * What part t measures.
 *
 * @param warmUp the first load of each version, which is reported apart. A round takes a sixth of it
 * @param maxWarmUpRounds how many further rounds may wait for the compilers
 * @param sales of the row {@code long}
 * @param checkout a packaged checkout that is measured instead of this one
 * @param release a packaged checkout to compare with
 * @param releaseSpacingMillis replaces the default of the release's genesis
 * @param recordings a folder for files of the flight recorder
 */
public record SalesPlan(
        List<Store> databases,
        List<Row> rows,
        int customers,
        Duration warmUp,
        int maxWarmUpRounds,
        int sales,
        Optional<Path> checkout,
        Optional<Path> release,
        Optional<Integer> releaseSpacingMillis,
        Optional<Path> recordings) {

    /** The wallet's database. */
    public enum Store {
        SQLITE,
        POSTGRESQL;

        String title() {
            return this == SQLITE ? "SQLite" : "PostgreSQL";
        }
    }

    /** The measurements, in the order in which they run. */
    public enum Row {
        MAIN,
        SPEND,
        REDEMPTION,
        LATENCY,
        BLOCKS,
        REPLICAS,
        DISTANCE,
        TRANSFERS,
        LONG
    }

    /** Whether the release is needed, and is not packaged. */
    public boolean lacksRelease() {
        return (compares() || rows.contains(Row.TRANSFERS))
                && release.filter(folder -> !isPackaged(folder)).isPresent();
    }

    /** Whether a checkout has the jars of node and wallet. */
    public static boolean isPackaged(Path checkout) {
        return Files.exists(ServiceKind.NODE.jar(checkout)) && Files.exists(ServiceKind.WALLET.jar(checkout));
    }

    /** Whether a row needs the usual networks of both versions. */
    boolean compares() {
        return rows.stream().anyMatch(EnumSet.range(Row.MAIN, Row.BLOCKS)::contains);
    }

    Duration round() {
        return warmUp.dividedBy(6);
    }
}
