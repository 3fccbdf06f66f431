package dev.rensa.bench.sales;

import dev.rensa.cli.local.ServiceKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the part {@code sales} measures.
 *
 * @param countedClients the loads of {@link Row#COUNTS}
 * @param warmUp the first load of each version, which is reported apart. A round takes a sixth of it
 * @param maxWarmUpRounds how many further rounds may wait for the compilers
 * @param release a packaged checkout to compare with
 */
public record SalesPlan(
        List<Store> databases,
        List<Row> rows,
        List<Integer> countedClients,
        int customers,
        Duration warmUp,
        int maxWarmUpRounds,
        Optional<Path> release) {

    /** The wallet's database. */
    public enum Store {
        SQLITE,
        POSTGRESQL;

        String title() {
            return this == SQLITE ? "SQLite" : "PostgreSQL";
        }
    }

    /** The loads. Each gets a new network. */
    public enum Row {
        /** Plain payments of coins, by many clients and by few. */
        TRANSFERS,
        /** Sales by card that spend and earn points. */
        MAIN,
        /** Plain payments, of which only the steps are counted. That needs no quiet machine, and little time. */
        COUNTS
    }

    /** Whether the release is not packaged yet. */
    public boolean lacksRelease() {
        return release.filter(folder -> !isPackaged(folder)).isPresent();
    }

    /** Whether a checkout has the jars of node and wallet. */
    public static boolean isPackaged(Path checkout) {
        return Files.exists(ServiceKind.NODE.jar(checkout)) && Files.exists(ServiceKind.WALLET.jar(checkout));
    }

    Duration round() {
        return warmUp.dividedBy(6);
    }
}
