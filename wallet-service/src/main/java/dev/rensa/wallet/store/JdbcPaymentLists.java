package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.packed.PackedPayment;
import dev.rensa.wallet.store.packed.PaymentKind;
import dev.rensa.wallet.store.packed.Segments;
import dev.rensa.wallet.store.search.IndexReader;
import dev.rensa.wallet.store.search.PackedSearch;
import dev.rensa.wallet.store.search.ReceivedSearch;
import dev.rensa.wallet.store.search.TransferSearch;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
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

    private static final Comparator<ReceivedPayment> RECEIVED_ORDER = Comparator.comparingInt(ReceivedPayment::chain)
            .thenComparingLong(ReceivedPayment::height)
            .thenComparingInt(ReceivedPayment::position)
            .thenComparing(payment -> payment.id().toHex());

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
        String below = before == null ? TransferRows.ABOVE_ALL_IDS : before.value();
        return database.snapshot(sql -> {
            List<String> ids = new TransferSearch(reader(sql), filter, idempotencyKey, withPayouts).ids(below, limit);
            List<Transfer> found = new ArrayList<>(rows(
                    sql,
                    "SELECT " + TransferRows.SELECTED + " FROM transfer WHERE id",
                    List.of(),
                    ids,
                    TransferRows::read));
            String last = ids.size() < limit ? null : ids.getLast();
            for (PackedPayment each :
                    packed(sql, filter, PaymentKind.TRANSFER).transfers(idempotencyKey, below, last, limit)) {
                found.add(TransferRows.of(each.selected()));
            }
            return found.stream()
                    .sorted(Comparator.comparing(Transfer::id).reversed())
                    .limit(limit)
                    .toList();
        });
    }

    @Override
    public List<ReceivedPayment> received(
            PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before, int limit) {
        return database.snapshot(sql -> {
            List<String> ids = new ReceivedSearch(reader(sql), filter, account, before).ids(limit);
            List<ReceivedPayment> found =
                    new ArrayList<>(rows(sql, RECEIVED, List.of(filter.network().toHex()), ids, ReceivedRows::read));
            ReceivedPayment last = ids.size() < limit ? null : found.getLast();
            for (PackedPayment each :
                    packed(sql, filter, PaymentKind.RECEIVED).received(account, before, last, limit)) {
                found.add(ReceivedRows.of(each.row()));
            }
            return found.stream().sorted(RECEIVED_ORDER.reversed()).limit(limit).toList();
        });
    }

    @Override
    public Optional<ReceivedPayment> findReceived(BlockHash network, Hash id) {
        return database.inSnapshot(sql -> {
            for (PackedPayment each : segments(sql).find(PaymentKind.RECEIVED, List.of(id.toHex()))) {
                if (each.row().text("network").equals(network.toHex())) {
                    return Optional.of(ReceivedRows.of(each.row()));
                }
            }
            return sql.first(RECEIVED + " = ?", ReceivedRows::read, network.toHex(), id.toHex());
        });
    }

    private IndexReader reader(Sql sql) {
        return new IndexReader(sql, database.dialect());
    }

    private Segments segments(Sql sql) {
        return new Segments(sql, database.dialect());
    }

    private PackedSearch packed(Sql sql, PaymentFilter filter, PaymentKind kind) {
        return new PackedSearch(reader(sql), segments(sql), filter, kind);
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
