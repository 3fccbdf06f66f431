package dev.rensa.explorer.api.query;

import dev.rensa.explorer.index.IndexedBlock;
import dev.rensa.explorer.observe.NodeDirectory;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.RulesVersion;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The time of the ledger. It is this explorer's time, unless a lab has moved it ahead. */
@ApplicationScoped
public class LedgerTime {

    /** Clocks differ by less without a lab, and a lab's move of the clock leaves a longer gap between two blocks. */
    private static final long MIN_MOVE_MILLIS = 600_000;

    private final NodeDirectory directory;

    LedgerTime(NodeDirectory directory) {
        this.directory = directory;
    }

    /** How far the ledger is ahead of this explorer; normally 0. */
    public long aheadMillis() {
        long ahead = directory.bestFirst().stream()
                .limit(1)
                .mapToLong(LedgerTime::ahead)
                .sum();
        return ahead < MIN_MOVE_MILLIS ? 0 : ahead;
    }

    public long nowMillis() {
        return System.currentTimeMillis() + aheadMillis();
    }

    /** Whether the newest block has rules with assets. */
    public boolean hasAssets() {
        return directory.views().stream()
                .flatMap(view -> view.report().stream())
                .filter(report -> directory.network().equals(Optional.of(report.network())))
                .flatMap(report -> Stream.ofNullable(report.status().ledger()))
                .anyMatch(ledger -> ledger.rules() >= RulesVersion.ASSETS);
    }

    /** The time from the first of some blocks to the last one, without the moves of a lab. */
    long spanMillis(List<IndexedBlock> ascending) {
        long longest = aheadMillis() == 0 ? Long.MAX_VALUE : MIN_MOVE_MILLIS;
        return IntStream.range(1, ascending.size())
                .mapToLong(i -> ascending.get(i).header().timestampMillis()
                        - ascending.get(i - 1).header().timestampMillis())
                .filter(gap -> gap < longest)
                .sum();
    }

    /** How long after its own time a block was seen here; empty if a lab has moved the clock since. */
    Optional<Long> delayMillis(long blockMillis, long seenMillis) {
        long ahead = blockMillis - seenMillis < MIN_MOVE_MILLIS ? 0 : aheadMillis();
        long delay = seenMillis + ahead - blockMillis;
        return ahead > 0 && delay >= MIN_MOVE_MILLIS ? Optional.empty() : Optional.of(Math.max(0, delay));
    }

    private static long ahead(NodeView node) {
        StatusView status = node.report().orElseThrow().status();
        StatusView.LedgerView ledger = status.ledger();
        return ledger == null ? 0 : ledger.timeMillis() - status.timeMillis() + node.clockOffsetMillis();
    }
}
