package dev.rensa.wallet.transfer.tracking;

import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the transfers that have held up their accounts for too long, whatever the cause. For the tracker thread. */
final class StuckTransfers {

    /** A healthy quorum network needs less than a second. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** The same where blocks are slow. */
    private static final int SPACINGS = 10;

    /** Enough to find the cause. */
    private static final int MAX_LISTED = 20;

    /** Since when each has been the first of its account. */
    private final Map<TransferId, Long> sinceMillis = new HashMap<>();

    /** Takes the first unmined transfer of each account, and returns the oldest stuck ones. */
    List<TransferId> among(List<Transfer> heads, Network network, long nowMillis) {
        // Miners may pause or prefer higher fees, so a transaction that they have accepted is not stuck.
        Set<TransferId> waiting = heads.stream()
                .filter(each ->
                        network.isQuorum() || each.state() != TransferState.SUBMITTED || each.reasonCode() != null)
                .map(Transfer::id)
                .collect(Collectors.toSet());
        sinceMillis.keySet().retainAll(waiting);
        waiting.forEach(id -> sinceMillis.putIfAbsent(id, nowMillis));
        long limit = Math.max(PATIENCE.toMillis(), SPACINGS * network.spacingMillis());
        return sinceMillis.entrySet().stream()
                .filter(each -> nowMillis - each.getValue() >= limit)
                .map(Map.Entry::getKey)
                .sorted()
                .limit(MAX_LISTED)
                .toList();
    }
}
