package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.wallet.fixture.WalletBench;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the unfinished work in the database of one run of the wallet with the tasks that this run reports. */
final class WaitingWork {

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(45);

    private static final String UNFINISHED = """
            SELECT 'transfer ' || hex(id) FROM sent WHERE state IN ('requested', 'reserved', 'signed', 'submitted', 'mined')
            UNION ALL SELECT 'sale ' || order_number FROM sale WHERE due_at IS NOT NULL
            UNION ALL SELECT 'sale ' || order_number FROM sale WHERE check_at IS NOT NULL
            UNION ALL SELECT 'card ' || account FROM card_due WHERE due_at IS NOT NULL""";

    /** The tasks that may report each kind of work. Transfers are not looked at while the chain cannot be read. */
    private static final Map<String, Set<String>> TASKS =
            Map.of("transfer", Set.of("payments", "chain"), "sale", Set.of("sales"), "card", Set.of("refunds"));

    private final WalletBench wallet;

    /** Work that a whole round has seen, and of which nothing has finished since {@link #sinceMillis}. */
    private Set<String> standing = Set.of();

    private long sinceMillis;

    WaitingWork(WalletBench wallet) {
        this.wallet = wallet;
    }

    Set<String> unfinished() {
        return new HashSet<>(wallet.database().query(UNFINISHED, row -> row.getString(1)));
    }

    /** Takes what was unfinished before the round. */
    void afterRound(Set<String> before) {
        Set<String> now = before.isEmpty() ? before : unfinished();
        if (standing.isEmpty() || !now.containsAll(standing)) {
            standing = before.stream().filter(now::contains).collect(Collectors.toSet());
            sinceMillis = wallet.clock().millis();
        }
    }

    /** Work that has stood still for too long without a report. */
    Set<String> silent() {
        boolean isLate = wallet.clock().millis() - sinceMillis >= LONGEST_SILENCE.toMillis();
        List<String> stalled = reported().stream().map(StalledTaskView::task).toList();
        return standing.stream()
                .filter(work -> isLate && Collections.disjoint(stalled, TASKS.get(work.split(" ", 2)[0])))
                .collect(Collectors.toSet());
    }

    /** The writer's own thread does not follow the jumps of the model's clock. */
    List<StalledTaskView> reported() {
        return wallet.progress().stalled().stream()
                .filter(each -> !each.task().equals("writer"))
                .toList();
    }
}
