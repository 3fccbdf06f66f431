package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.TransferEnds;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Reads the ends from the database, so a replica also sees those of the others. */
@Singleton
public final class JdbcTransferEnds implements TransferEnds {

    private static final int IDS_PER_QUERY = 500;

    private final Database database;
    private final PayoutStore payouts;
    private final TransferFeed feed;

    public JdbcTransferEnds(Database database, PayoutStore payouts, TransferFeed feed) {
        this.database = database;
        this.payouts = payouts;
        this.feed = feed;
    }

    @Override
    public Set<TransferId> endedAmong(Collection<TransferId> transfers) {
        return transfers.stream()
                .map(TransferId::value)
                .gather(Gatherers.windowFixed(IDS_PER_QUERY))
                .flatMap(ids -> database
                        .query(
                                "SELECT id FROM transfer WHERE id IN " + Sql.placeholders(ids.size())
                                        + " AND state IN ('final', 'failed', 'replaced', 'expired')",
                                row -> new TransferId(row.getString(1)),
                                ids)
                        .stream())
                .collect(Collectors.toSet());
    }

    @Override
    public boolean hasEnded(TransferId payout) {
        return payouts.states(payout).keySet().stream().noneMatch(TransferState::isOpen);
    }

    @Override
    public long version() {
        return feed.last();
    }
}
