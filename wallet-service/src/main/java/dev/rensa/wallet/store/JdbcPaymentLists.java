package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.books.PaymentFilter;
import dev.rensa.wallet.books.PaymentLists;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.search.IndexReader;
import dev.rensa.wallet.store.search.ReceivedSearch;
import dev.rensa.wallet.store.search.TransferSearch;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the rows whose ids a search has found, from the same snapshot. */
@Singleton
public final class JdbcPaymentLists implements PaymentLists {

    private static final String RECEIVED =
            "SELECT " + ReceivedRows.SELECTED + " FROM received_payment WHERE network = ? AND id";

    private final Database database;

    public JdbcPaymentLists(Database database) {
        this.database = database;
    }

    @Override
    public List<Transfer> transfers(
            PaymentFilter filter,
            @Nullable String idempotencyKey,
            boolean withPayouts,
            @Nullable TransferId before,
            int limit) {
        return database.snapshot(sql -> {
            TransferSearch search =
                    new TransferSearch(new IndexReader(sql, database.dialect()), filter, idempotencyKey, withPayouts);
            List<String> ids = search.ids(before == null ? TransferRows.ABOVE_ALL_IDS : before.value(), limit);
            return rows(
                    sql,
                    "SELECT " + TransferRows.SELECTED + " FROM transfer WHERE id",
                    List.of(),
                    ids,
                    TransferRows::read);
        });
    }

    @Override
    public List<ReceivedPayment> received(
            PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before, int limit) {
        return database.snapshot(sql -> {
            List<String> ids =
                    new ReceivedSearch(new IndexReader(sql, database.dialect()), filter, account, before).ids(limit);
            return rows(sql, RECEIVED, List.of(filter.network().toHex()), ids, ReceivedRows::read);
        });
    }

    @Override
    public Optional<ReceivedPayment> findReceived(BlockHash network, Hash id) {
        return database.first(RECEIVED + " = ?", ReceivedRows::read, network.toHex(), id.toHex());
    }

    /** The rows in the order of their ids. The query ends with the column of the id. */
    private static <T> List<T> rows(
            Sql sql, String query, List<String> first, List<String> ids, Sql.RowMapper<T> mapper) throws SQLException {
        Map<String, T> rows = new HashMap<>();
        for (List<String> chunk : Sql.chunks(ids)) {
            sql.forEach(
                    query + " IN " + Sql.placeholders(chunk.size()),
                    row -> rows.put(row.getString("id"), mapper.map(row)),
                    first,
                    chunk);
        }
        return ids.stream().map(id -> Objects.requireNonNull(rows.get(id))).toList();
    }
}
