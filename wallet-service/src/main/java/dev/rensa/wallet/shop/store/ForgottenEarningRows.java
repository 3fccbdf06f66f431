package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.shop.sale.EarningKeys;
import dev.rensa.wallet.shop.sale.ForwardedIssue;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the shared and forwarded earnings that the database had forgotten. Writes join the caller's transaction. */
final class ForgottenEarningRows {

    private ForgottenEarningRows() {}

    /** A forgotten transaction with one line needs no row if it is stored under the account of that line's sale. */
    static boolean needsRows(Transaction forgotten, int lines) {
        return lines > 1
                || (forgotten instanceof AssetTransaction it
                        && ForwardedIssue.promisedIn(it.operations()).isPresent());
    }

    static void ofForgotten(Sql sql, BlockHash network, List<Transaction> forgotten) throws SQLException {
        for (Transaction transaction : forgotten) {
            Map<String, Issue> lines = lines(network, transaction);
            if (needsRows(transaction, lines.size())) {
                write(sql, transaction, lines, null);
            }
        }
    }

    /** Notes the transfer that has taken a forgotten transaction. */
    static void ofRecognised(Sql sql, Transfer transfer, Transaction forgotten) throws SQLException {
        Map<String, Issue> lines = lines(transfer.network(), forgotten);
        if (EarningKeys.isShared(transfer)
                || EarningKeys.isForwarded(transfer.request().idempotencyKey())) {
            write(sql, forgotten, lines, transfer.id().value());
        } else if (needsRows(forgotten, lines.size())) {
            delete(sql, forgotten, lines.keySet());
        }
    }

    private static void write(Sql sql, Transaction transaction, Map<String, Issue> lines, @Nullable String transfer)
            throws SQLException {
        sql.batch(
                Sql.insert("found_earning", "sale_id, transaction_id, asset, holder, units, till_tag, transfer_id")
                        + " ON CONFLICT (sale_id, transaction_id) DO UPDATE"
                        + " SET transfer_id = COALESCE(excluded.transfer_id, found_earning.transfer_id)",
                lines.entrySet(),
                line -> Sql.values(
                        line.getKey(),
                        transaction.id().toHex(),
                        line.getValue().asset().toHex(),
                        line.getValue().recipient().toHex(),
                        line.getValue().amount(),
                        ShopMark.in(line.getValue()).orElseThrow().tillTag(),
                        transfer));
        sql.batch("UPDATE sale SET reconcile_at = 0 WHERE id = ?", lines.keySet(), id -> Sql.values(id));
    }

    static void delete(Sql sql, Transaction transaction, Set<String> sales) throws SQLException {
        sql.batch(
                "DELETE FROM found_earning WHERE sale_id = ? AND transaction_id = ?",
                sales,
                id -> Sql.values(id, transaction.id().toHex()));
    }

    /** The earnings that would pay one of these lines again. */
    static Set<TransferId> repeating(Database database, List<Transfer> earnings) {
        Set<TransferId> repeating = new HashSet<>();
        if (database.number("SELECT 1 FROM found_earning LIMIT 1") == 0) {
            return repeating;
        }
        for (Transfer earning : earnings) {
            Map<String, Issue> lines = lines(earning.network(), earning.paidOperations());
            List<String> found = database.textsAmong(
                    "SELECT sale_id || asset || holder || units FROM found_earning WHERE sale_id IN ",
                    List.of(),
                    List.copyOf(lines.keySet()));
            lines.forEach((sale, it) -> {
                if (found.contains(sale + it.asset().toHex() + it.recipient().toHex() + it.amount())) {
                    repeating.add(earning.id());
                }
            });
        }
        return repeating;
    }

    static Map<String, Issue> lines(BlockHash network, Transaction transaction) {
        return transaction instanceof AssetTransaction it ? lines(network, it.operations()) : Map.of();
    }

    /** The issues that name a sale, by its id. A forwarded issue appears with the account of its sale. */
    static Map<String, Issue> lines(BlockHash network, List<AssetOperation> operations) {
        Map<String, Issue> lines = new TreeMap<>();
        ForwardedIssue.promisedIn(operations)
                .map(promised -> List.<AssetOperation>of(promised))
                .orElse(operations)
                .forEach(each -> Sale.idIn(network, each).ifPresent(id -> lines.put(id, (Issue) each)));
        return lines;
    }
}
