package dev.rensa.wallet.store.conversion;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.record.AssetColumns;
import dev.rensa.wallet.store.record.EventLog;
import dev.rensa.wallet.store.record.LogEntry;
import dev.rensa.wallet.store.record.ReceivedRows;
import dev.rensa.wallet.store.record.ReceivedStep;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes received payments of the old form as rows of {@code received}. They keep their ids and event numbers. */
final class OldReceived {
    private OldReceived() {}

    static void write(Sql sql, List<OldPayment> payments) throws SQLException {
        List<ReceivedPayment> received = new ArrayList<>();
        NavigableMap<Long, LogEntry> events = new TreeMap<>();
        List<List<@Nullable Object>> orphaned = new ArrayList<>();
        for (OldPayment old : payments) {
            ReceivedPayment payment = payment(old.row());
            received.add(payment);
            int orphanings = 0;
            for (OldRow event : old.events()) {
                ReceivedStep step = step(event, orphanings);
                orphanings = step.orphanings();
                events.put(
                        event.eventNumber(),
                        new LogEntry.Received(
                                payment.network(),
                                payment.id(),
                                step,
                                event.number("at"),
                                payment.assets() != null,
                                event.number("untimed") == 0));
            }
            if (orphanings > 0) {
                orphaned.add(Sql.values(orphanings, payment.network(), payment.id()));
            }
        }
        ReceivedRows.insert(sql, FrozenRowWriter.INSTANCE, received);
        sql.batch("UPDATE received SET orphanings = ?" + ReceivedRows.BY_ID + " = ?", orphaned, row -> row);
        EventLog.insert(sql, FrozenRowWriter.INSTANCE, events);
    }

    static ReceivedStep step(OldRow event, int earlierOrphanings) {
        ReceivedState state = ReceivedState.ofCode(event.text("state"));
        return new ReceivedStep(
                state,
                event.integer("version"),
                earlierOrphanings + (state == ReceivedState.ORPHANED ? 1 : 0),
                event.number("height"),
                event.integer("position"),
                BlockHash.fromHex(event.text("block")),
                event.number("block_at"));
    }

    static ReceivedPayment payment(OldRow row) {
        return new ReceivedPayment(
                BlockHash.fromHex(row.text("network")),
                Hash.fromHex(row.text("id")),
                ReceivedPayment.Kind.ofCode(row.text("kind")),
                new WalletId(row.text("wallet_id")),
                row.integer("account_index"),
                PublicKey.fromHex(row.text("recipient")),
                row.parsed("sender", PublicKey::fromHex),
                Amount.ofMon(row.number("amount")),
                row.text("memo"),
                row.number("height"),
                row.integer("position"),
                BlockHash.fromHex(row.text("block")),
                row.number("block_at"),
                ReceivedState.ofCode(row.text("state")),
                row.integer("version"),
                row.integer("chain"),
                row.parsed("operations", text -> AssetColumns.received(AssetColumns.bytes(text))),
                row.optionalText("request_id"),
                null);
    }
}
