package dev.rensa.wallet.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.packed.PackedTransfers;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.TransferEnds;
import dev.rensa.wallet.transfer.TransferFeed;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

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
        List<String> ids = transfers.stream().map(TransferId::value).toList();
        return database.inSnapshot(sql -> {
            Set<String> withoutRow = new HashSet<>(ids);
            List<String> ended = new ArrayList<>();
            for (List<String> chunk : Sql.chunks(ids)) {
                sql.forEach(
                        "SELECT id, state FROM transfer WHERE id IN " + Sql.placeholders(chunk.size()),
                        row -> {
                            withoutRow.remove(row.getString(1));
                            if (!TransferState.ofCode(row.getString(2)).isOpen()) {
                                ended.add(row.getString(1));
                            }
                        },
                        chunk);
            }
            ended.addAll(new PackedTransfers(sql, database.dialect()).among(withoutRow));
            return ended.stream().map(TransferId::new).collect(Collectors.toSet());
        });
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
