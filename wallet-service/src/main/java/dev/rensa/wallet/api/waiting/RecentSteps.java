package dev.rensa.wallet.api.waiting;

import dev.rensa.wallet.transfer.RequestLoad;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.Transition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The steps of the transfers that this process has just accepted, so that an answer need not read them. Thread-safe. */
final class RecentSteps {

    /** The lines of a payout would otherwise fill it, although nobody waits for a single line. */
    private static final int MAX_TRANSFERS = 2 * RequestLoad.MAX_REQUESTS;

    /** A slower transfer costs more than a query. */
    private static final Duration KEPT = Duration.ofSeconds(2);

    private final SequencedMap<TransferId, Steps> byTransfer = new LinkedHashMap<>();

    private record Steps(long sinceNanos, List<TransferEvent> events) {}

    synchronized void committed(List<Transition> transitions) {
        long now = System.nanoTime();
        for (Transition step : transitions) {
            if (step.after().version() == 0) {
                byTransfer.putLast(step.after().id(), new Steps(now, new ArrayList<>()));
            }
            Steps known = byTransfer.get(step.after().id());
            if (known != null) {
                known.events().add(step.toEvent());
            }
        }
        while (byTransfer.size() > MAX_TRANSFERS
                || (!byTransfer.isEmpty()
                        && now - byTransfer.firstEntry().getValue().sinceNanos() > KEPT.toNanos())) {
            byTransfer.pollFirstEntry();
        }
    }

    /** Its whole history, if this process has made every step. It is forgotten afterwards. */
    synchronized Optional<List<TransferEvent>> take(Transfer ended) {
        return Optional.ofNullable(byTransfer.remove(ended.id()))
                .map(Steps::events)
                .filter(events ->
                        events.size() == ended.version() + 1 && events.getLast().version() == ended.version());
    }
}
