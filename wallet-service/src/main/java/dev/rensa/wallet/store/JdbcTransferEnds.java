package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.TransferEnds;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.Set;

/** Reads the ends from the database, so a replica also sees those of the others. */
@Singleton
public final class JdbcTransferEnds implements TransferEnds {

    private final SentPayments sent;
    private final PayoutStore payouts;
    private final TransferFeed feed;

    public JdbcTransferEnds(Database database, PayoutStore payouts, TransferFeed feed) {
        this.sent = new SentPayments(database);
        this.payouts = payouts;
        this.feed = feed;
    }

    @Override
    public Set<TransferId> endedAmong(Collection<TransferId> transfers) {
        return sent.endedAmong(transfers);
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
