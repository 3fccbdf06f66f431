package dev.rensa.bench.sales;

import dev.rensa.bench.database.ServiceTables;
import dev.rensa.network.cluster.Await;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Releases up to 0.6 write each payment a second time, to pack it. A sustained rate must include that work. */
record BaselinePacking(ServiceTables tables) {

    /** Packing begins after three leases, which is the earliest time, and never yields to requests. */
    static final Map<String, String> AT_ONCE = Map.ofEntries(
            Map.entry("rensa.wallet.lease", "3s"),
            Map.entry("rensa.wallet.packing.after", "9s"),
            Map.entry("rensa.wallet.packing.max-delay", "0s"));

    /** A coin transfer leaves these tables when it is packed, and later transfers use its pages again. */
    static final Set<String> UNPACKED_TABLES =
            Set.of("transfer", "transfer_event", "received_payment", "received_event");

    /** Longer than the time between two passes of packing. */
    private static final Duration QUIET = Duration.ofSeconds(11);

    /** Sent and received payments that are not packed, also those of a kind that is never packed. */
    long backlog() {
        return tables.has("packing")
                ? tables.number("SELECT (SELECT COUNT(*) FROM transfer) + (SELECT COUNT(*) FROM received_payment)")
                : 0;
    }

    /** Waits until the wallet packs nothing more. Returns at once for a version without packing. */
    void awaitEnd() {
        AtomicLong last = new AtomicLong();
        Await.until("packing has ended", Duration.ofMinutes(30), QUIET, last::toString, () -> {
            long backlog = backlog();
            return last.getAndSet(backlog) == backlog;
        });
    }
}
