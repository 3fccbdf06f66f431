package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.packed.PackedPayment;
import dev.rensa.wallet.store.packed.PackedRow;
import dev.rensa.wallet.store.packed.PaymentKind;
import dev.rensa.wallet.store.packed.Segments;
import dev.rensa.wallet.store.search.IndexReader;
import dev.rensa.wallet.store.search.PackedSearch;
import dev.rensa.wallet.store.search.ReceivedSearch;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Answers every question whose answer can be a final received payment, from the rows and from the packed payments. The
 * static methods work in the caller's transaction. Thread-safe.
 */
final class ReceivedPayments {

    private static final String BY_ID =
            "SELECT " + ReceivedRows.SELECTED + " FROM received_payment WHERE network = ? AND id";

    static final Comparator<ReceivedPayment> ORDER = Comparator.comparingInt(ReceivedPayment::chain)
            .thenComparingLong(ReceivedPayment::height)
            .thenComparingInt(ReceivedPayment::position)
            .thenComparing(payment -> payment.id().toHex());

    private final Database database;

    ReceivedPayments(Database database) {
        this.database = database;
    }

    /** What the database has stored about a payment. */
    record Known(ReceivedState state, String block, int version) {
        boolean isIn(BlockHash other) {
            return state != ReceivedState.ORPHANED && block.equals(other.toHex());
        }
    }

    List<ReceivedPayment> search(
            PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before, int limit) {
        return database.snapshot(sql -> {
            IndexReader reader = new IndexReader(sql, database.dialect());
            List<String> ids = new ReceivedSearch(reader, filter, account, before).ids(limit);
            List<ReceivedPayment> found =
                    new ArrayList<>(reader.rows(BY_ID, List.of(filter.network().toHex()), ids, ReceivedRows::read));
            ReceivedPayment last = ids.size() < limit ? null : found.getLast();
            for (PackedPayment each : new PackedSearch(reader, segments(sql), filter, PaymentKind.RECEIVED)
                    .received(account, before, last, limit)) {
                found.add(ReceivedRows.of(each.row()));
            }
            return found.stream().sorted(ORDER.reversed()).limit(limit).toList();
        });
    }

    Optional<ReceivedPayment> find(BlockHash network, Hash id) {
        return database.inSnapshot(sql -> {
            for (PackedPayment each : segments(sql).find(PaymentKind.RECEIVED, List.of(id.toHex()))) {
                if (each.row().text("network").equals(network.toHex())) {
                    return Optional.of(ReceivedRows.of(each.row()));
                }
            }
            return sql.first(BY_ID + " = ?", ReceivedRows::read, network.toHex(), id.toHex());
        });
    }

    /** The highest block up to a height that has a received payment. */
    Optional<FollowedBlock> highestBlockUpTo(BlockHash network, long height) {
        return database.inSnapshot(sql -> FollowedBlockRows.highest(
                sql,
                "received_payment WHERE state <> 'orphaned'",
                segments(sql).highestUpTo(PaymentKind.RECEIVED, network.toHex(), height),
                network,
                height));
    }

    /** The stored ones among at most {@link Sql#MAX_LIST} payments, by their ids. */
    static Map<String, Known> known(Sql sql, Dialect dialect, BlockHash network, List<ReceivedPayment> payments)
            throws SQLException {
        Map<String, Known> known = new HashMap<>();
        List<String> ids =
                payments.stream().map(payment -> payment.id().toHex()).toList();
        sql.forEach(
                "SELECT id, state, block, version FROM received_payment WHERE network = ? AND id IN "
                        + Sql.placeholders(payments.size()),
                row -> known.put(
                        row.getString(1),
                        new Known(ReceivedState.ofCode(row.getString(2)), row.getString(3), row.getInt(4))),
                network.toHex(),
                ids);
        for (PackedPayment packed : new Segments(sql, dialect).find(PaymentKind.RECEIVED, ids)) {
            PackedRow row = packed.row();
            if (row.text("network").equals(network.toHex())) {
                known.put(packed.id(), new Known(ReceivedState.FINAL, row.text("block"), row.integer("version")));
            }
        }
        return known;
    }

    /** Stores a new state of payments that exist. */
    static void update(Sql sql, Dialect dialect, List<ReceivedPayment> payments, long nowMillis) throws SQLException {
        if (!payments.isEmpty()) {
            List<String> ids =
                    payments.stream().map(payment -> payment.id().toHex()).toList();
            new Segments(sql, dialect).unpack(PaymentKind.RECEIVED, ids);
            sql.batch(ReceivedRows.UPDATE, payments, payment -> ReceivedRows.updateValues(payment, nowMillis));
        }
    }

    /** Gives the payments of a watched address to the account that now has its key. */
    static void reassign(Sql sql, Dialect dialect, String recipient, WalletId wallet, int index) throws SQLException {
        new Segments(sql, dialect).unpackReceivedBy(recipient);
        sql.update(
                "UPDATE received_payment SET wallet_id = ?, account_index = ? WHERE recipient = ?",
                wallet.value(),
                index,
                recipient);
    }

    /** Turns the payments above a height into rows again, and returns whether there are any. */
    static boolean unpackAbove(Sql sql, Dialect dialect, BlockHash network, long height) throws SQLException {
        if (!hasPaymentsAbove(sql, network, height)) {
            return false;
        }
        new Segments(sql, dialect).unpackAbove(PaymentKind.RECEIVED, network.toHex(), height);
        return true;
    }

    /** Turns all payments of a network into rows again. */
    static void unpackAll(Sql sql, Dialect dialect, BlockHash network) throws SQLException {
        new Segments(sql, dialect).unpackNetwork(PaymentKind.RECEIVED, network.toHex());
    }

    /** One statement, so that a payment is seen also while it is packed or unpacked. */
    private static boolean hasPaymentsAbove(Sql sql, BlockHash network, long height) throws SQLException {
        return sql.number(
                        "SELECT 1 WHERE (SELECT MAX(height) FROM received_payment WHERE network = ?) > ?"
                                + " OR (SELECT MAX(place) FROM packed_received WHERE network = ?) >= ?",
                        network.toHex(),
                        height,
                        PackedPayment.fingerprint(network.toHex()),
                        PackedPayment.placeAbove(height))
                == 1;
    }

    private Segments segments(Sql sql) {
        return new Segments(sql, database.dialect());
    }
}
