package dev.rensa.wallet.store;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.Transition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stores transactions that were replaced by others with the same nonce. Few transfers have any. */
final class FormerTransactions {

    /** Transfers that a transaction once was signed for. */
    static final String HOLDER = " (SELECT transfer_id FROM replaced_transaction WHERE transaction_id = ?)";

    private FormerTransactions() {}

    static void write(Sql sql, List<Transition> transitions) throws SQLException {
        for (Transition transition : transitions) {
            Transaction superseded = transition.superseded();
            if (superseded != null) {
                sql.update(
                        Sql.insert("replaced_transaction", "transaction_id, transfer_id, raw")
                                + " ON CONFLICT (transaction_id) DO NOTHING",
                        superseded.id(),
                        TransferRows.key(transition.after().id()),
                        superseded.toBytes());
            }
        }
    }

    /** Adds the replaced transactions to transfers. */
    static List<Transfer> read(Database database, List<Transfer> transfers) {
        Map<TransferId, List<Transaction>> former = new HashMap<>();
        for (List<Transfer> chunk : Sql.chunks(transfers)) {
            database.query(
                            "SELECT transfer_id, raw FROM replaced_transaction WHERE transfer_id IN "
                                    + Sql.placeholders(chunk.size()),
                            row -> Map.entry(TransferRows.id(row.getBytes(1)), Transaction.decode(row.getBytes(2))),
                            chunk.stream()
                                    .map(each -> TransferRows.key(each.id()))
                                    .toList())
                    .forEach(each -> former.computeIfAbsent(each.getKey(), id -> new ArrayList<>())
                            .add(each.getValue()));
        }
        return former.isEmpty()
                ? transfers
                : transfers.stream()
                        .map(each -> with(each, former.getOrDefault(each.id(), List.of())))
                        .toList();
    }

    /** A replaced transaction that was mined becomes the current one. */
    private static Transfer with(Transfer transfer, List<Transaction> former) {
        return former.isEmpty()
                ? transfer
                : transfer.withFormer(former.stream()
                        .filter(earlier -> !earlier.equals(transfer.transaction()))
                        .toList());
    }
}
