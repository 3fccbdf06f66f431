package dev.rensa.wallet.store.conversion;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.store.record.AssetColumns;
import dev.rensa.wallet.store.record.EventLog;
import dev.rensa.wallet.store.record.LogEntry;
import dev.rensa.wallet.store.record.StoredTransfer;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.step.StepKind;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes transfers of the old form as rows of {@code sent}. They keep their ids, keys and event numbers. */
final class OldTransfers {
    private OldTransfers() {}

    static void write(Sql sql, List<OldPayment> payments) throws SQLException {
        List<StoredTransfer> transfers = new ArrayList<>();
        Set<TransferId> formerKeys = new HashSet<>();
        NavigableMap<Long, LogEntry> events = new TreeMap<>();
        for (OldPayment payment : payments) {
            Transfer transfer = transfer(payment.row());
            List<TransferEvent> history = new ArrayList<>();
            for (OldRow event : payment.events()) {
                TransferEvent step = step(transfer.id(), event);
                history.add(step);
                events.put(
                        event.eventNumber(),
                        new LogEntry.Sent(
                                transfer.id(),
                                step.version(),
                                step.state(),
                                transfer.order() instanceof Order.Assets,
                                event.number("untimed") == 0));
            }
            transfers.add(new StoredTransfer(transfer, history));
            if (payment.row().optionalText("idempotency_key") == null) {
                formerKeys.add(transfer.id());
            }
        }
        TransferRows.insert(sql, FrozenRowWriter.INSTANCE, transfers, formerKeys);
        EventLog.insert(sql, FrozenRowWriter.INSTANCE, events);
        writeNumbers(
                sql,
                payments,
                "resets_before",
                payment -> Optional.ofNullable(payment.row().optionalNumber("resets_before")));
        writeNumbers(
                sql,
                payments,
                "restored_seq",
                payment -> payment.events().stream()
                        .filter(event -> StepKind.RESTORED.matches(event.text("cause")))
                        .map(OldRow::eventNumber)
                        .findFirst());
    }

    /** Fills a column that few transfers have. */
    private static void writeNumbers(
            Sql sql, List<OldPayment> payments, String column, Function<OldPayment, Optional<Long>> value)
            throws SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        payments.forEach(payment -> value.apply(payment)
                .ifPresent(number -> rows.add(Sql.values(number, payment.row().text("id")))));
        sql.batch("UPDATE sent SET " + column + " = ? WHERE id = unhex(?)", rows, row -> row);
    }

    static TransferEvent step(TransferId transfer, OldRow event) {
        return new TransferEvent(
                transfer,
                event.integer("version"),
                event.number("at"),
                TransferState.ofCode(event.text("state")),
                event.text("actor"),
                event.text("cause"));
    }

    static Transfer transfer(OldRow row) {
        String key = row.optionalText("idempotency_key");
        return new Transfer(
                new TransferId(row.text("id")),
                new Transfer.Payer(
                        BlockHash.fromHex(row.text("network")),
                        new WalletId(row.text("wallet_id")),
                        row.integer("account_index"),
                        PublicKey.fromHex(row.text("sender"))),
                new Transfer.Request(
                        row.text("kind"),
                        order(row),
                        key == null ? row.optionalText("former_key") : key,
                        row.text("request_hash"),
                        row.parsed("mark", Hash::fromHex),
                        row.number("created_at")),
                new Transfer.Status(
                        TransferState.ofCode(row.text("state")),
                        row.integer("version"),
                        row.number("updated_at"),
                        row.parsed("reason_code", code -> new Transfer.Reason(code, row.optionalText("reason"))),
                        row.integer("chain")),
                new Transfer.Signing(
                        row.optionalNumber("nonce"),
                        row.parsed(
                                "raw", raw -> Transaction.decode(HexFormat.of().parseHex(raw))),
                        List.of(),
                        AssetColumns.obstacles(row.optionalText("obstacles"))),
                row.parsed("block", block -> new FollowedBlock(row.number("height"), BlockHash.fromHex(block))));
    }

    private static Order order(OldRow row) {
        String operations = row.optionalText("operations");
        Amount fee = Amount.ofMon(row.number("fee"));
        return operations != null
                ? new Order.Assets(AssetColumns.operations(operations), fee, row.text("memo"))
                : new Order.Coins(
                        PublicKey.fromHex(row.text("recipient")),
                        Amount.ofMon(row.number("amount")),
                        fee,
                        row.number("valid_until"),
                        row.text("memo"),
                        row.number("expires_at"));
    }
}
