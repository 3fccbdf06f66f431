package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.shop.sale.EarningKeys;
import dev.rensa.wallet.shop.sale.Earnings;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.store.limit.SpentSums;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.fate.Fate;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/** Marks a sale for a check when one of its transfers ends unpaid. A sale that succeeds costs no statement. */
final class UnpaidSaleSteps {

    private static final String DELETE_FOUND = "DELETE FROM found_earning WHERE sale_id = ? AND transfer_id = ?";

    private UnpaidSaleSteps() {}

    /** Runs in the transaction that stores a step of the transfer. */
    static void follow(Sql sql, Transfer transfer) throws SQLException {
        if (!transfer.state().isOpen() && EarningKeys.isShared(transfer)) {
            followLines(sql, transfer);
        }
        String key = transfer.request().idempotencyKey();
        if (key == null || transfer.state().isOpen() || transfer.state() == TransferState.FINAL) {
            return;
        }
        if (EarningKeys.isForwarded(key)) {
            sql.update(DELETE_FOUND, saleIn(key), transfer.id().value());
        }
        if (key.startsWith(Sale.SPENDING_KEY)) {
            sql.update("UPDATE sale SET check_at = 0 WHERE id = ? AND parts IS NOT NULL", saleIn(key));
        } else if (key.startsWith(Sale.EARNING_KEY) && Earnings.wasRefused(transfer)) {
            int owed = sql.update(
                    "UPDATE sale SET earn_transfer = NULL, earn_code = ?, earn_reason = ?, check_at = 0"
                            + " WHERE id = ? AND earn_transfer = ? AND spent > 0 AND cancelled_at IS NULL",
                    transfer.reasonCode(),
                    transfer.reason(),
                    saleIn(key),
                    transfer.id().value());
            if (owed > 0) {
                countOnly(sql, transfer, List.of());
            }
        }
    }

    /** Each unpaid line is ordered again alone, unless somebody has cancelled the transfer or the chain has lost it. */
    private static void followLines(Sql sql, Transfer shared) throws SQLException {
        boolean isFinal = shared.state() == TransferState.FINAL;
        // After a restore, a forgotten transaction with some of these lines can use the nonce.
        boolean isOwed = isFinal || Earnings.wasRefused(shared) || Fate.NONCE_USED.equals(shared.reasonCode());
        OperationList list = ((Order.Assets) shared.order()).operations();
        List<List<AssetOperation>> paid = list.partsIn(isFinal ? shared.paidOperations() : List.of());
        for (int line = 0; line < paid.size(); line++) {
            if (paid.get(line).isEmpty()) {
                String sale =
                        Sale.idIn(shared.network(), list.requested().get(line)).orElseThrow();
                List<String> key = List.of(sale, shared.id().value());
                sql.update(
                        "UPDATE sale SET " + (isOwed ? "earn_transfer = NULL, " : "") + "earn_code = ?, check_at = 0,"
                                + " earn_reason = 'the shared transaction did not give these points',"
                                + " changes = changes + 1 WHERE id = ? AND earn_transfer = ?",
                        codeOf(shared, line),
                        key);
                sql.update(DELETE_FOUND, key);
            }
        }
        if (isOwed && paid.stream().anyMatch(List::isEmpty)) {
            countOnly(sql, shared, paid.stream().flatMap(List::stream).toList());
        }
    }

    /** The issuer's daily limit counts the other points when they are ordered again. */
    private static void countOnly(Sql sql, Transfer earning, List<AssetOperation> paid) throws SQLException {
        Transfer.Request request = earning.request();
        String key = request.idempotencyKey();
        if (key != null && earning.order() instanceof Order.Assets order) {
            String wallet = earning.wallet().value();
            AssetId asset = order.operations().requested().getFirst().asset();
            String name = SpendingRules.nameOfRequest(earning.network(), wallet, key, request.hash());
            long units = paid.stream()
                    .mapToLong(each -> each instanceof Issue it ? it.amount() : 0)
                    .sum();
            SpentSums.lower(sql, wallet, SpendingRules.nameOfUnits(name, asset), asset, units);
        }
    }

    private static String codeOf(Transfer shared, int line) {
        return shared.signing().obstacles().stream()
                .filter(each -> each.index() == line)
                .map(each -> each.reason().code())
                .findFirst()
                .orElse(Objects.requireNonNullElse(shared.reasonCode(), Fate.ENDED_BEFORE));
    }

    private static String saleIn(String key) {
        return key.split(" ", -1)[1];
    }
}
