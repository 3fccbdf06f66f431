package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.TransferEnds;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the ends from the database, so a replica also sees those of the others. */
@Singleton
public final class JdbcTransferEnds implements TransferEnds {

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
        Set<TransferId> ended = new HashSet<>();
        for (List<byte[]> ids : Sql.chunks(TransferRows.keys(transfers))) {
            ended.addAll(database.queryWithFreshPlan(
                    "SELECT id FROM sent WHERE NOT " + TransferRows.OPEN + " AND id IN " + Sql.placeholders(ids.size()),
                    row -> TransferRows.id(row.getBytes(1)),
                    ids));
        }
        return ended;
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
