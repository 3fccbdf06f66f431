package dev.rensa.wallet.shop.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.wallet.asset.LotSums;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads sales and refunds together with the states of their transfers, in one statement. */
final class SaleRows {

    /** The parts of a divided sale as one text. Commas separate the parts, and spaces their fields. */
    private static final String PARTS = "CASE WHEN sale.parts IS NOT NULL THEN (SELECT string_agg("
            + "part.units || ' ' || part.transfer_id || ' ' || p.state || ' '"
            + " || p.chain || ' ' || COALESCE(p.reason_code, ''), ',' ORDER BY part.number)"
            + " FROM sale_part AS part JOIN sent AS p ON p.id = unhex(part.transfer_id)"
            + " WHERE part.sale_id = sale.id) END AS part_list";

    static final String SALES =
            "SELECT sale.id, sale.network, sale.shop, till, order_number, sale.wallet_id, holder, sale.asset,"
                    + " day, sale.at, spent, earned, spend_transfer, earn_transfer, earn_code, earn_reason, "
                    + "cancelled_at, cancelled_by, check_at, " + PARTS + ", " + columns("s")
                    + ", " + columns("e") + " FROM sale LEFT JOIN sent AS s ON s.id = unhex(spend_transfer)"
                    + " LEFT JOIN sent AS e ON e.id = unhex(earn_transfer)";

    static final String REFUNDS = "SELECT sale_id, sale_refund.id, sale_refund.day, sale_refund.at, request, refunded,"
            + " taken_back, kept, number, transfer_id, owed, settled, expired, shift, lapsed, part_of, rest_spent,"
            + " rest_earned, found_in, paid_to, failure_code, failure, " + columns("r")
            + " FROM sale_refund LEFT JOIN sent AS r ON r.id = unhex(transfer_id)";

    private SaleRows() {}

    private static String columns(String alias) {
        return Stream.of("state", "chain", "reason_code", "reason")
                .map(column -> alias + "." + column + " AS " + alias + "_" + column)
                .collect(Collectors.joining(", "));
    }

    /** Without its refunds. */
    static Sale sale(ResultSet row) throws SQLException {
        Sale.Terms terms = new Sale.Terms(
                BlockHash.fromHex(row.getString("network")),
                PublicKey.fromHex(row.getString("shop")),
                row.getString("till"),
                row.getString("order_number"),
                new WalletId(row.getString("wallet_id")),
                PublicKey.fromHex(row.getString("holder")),
                AssetId.fromHex(row.getString("asset")),
                new Day(row.getInt("day")),
                row.getLong("at"),
                row.getLong("spent"),
                row.getLong("earned"));
        String divided = row.getString("part_list");
        List<Sale.Part> parts = divided == null
                ? Sale.Part.whole(terms, step(row, "spend_transfer", "s"))
                : Stream.of(divided.split(",", -1)).map(SaleRows::part).toList();
        SaleStep spending = Sale.Part.together(terms, parts);
        boolean isCancelled = row.getObject("cancelled_at") != null;
        boolean isUnordered = terms.earned() > 0 && row.getString("earn_transfer") == null;
        SaleStep earning = isUnordered ? unordered(row, spending, isCancelled) : step(row, "earn_transfer", "e");
        Optional<String> cancelledBy = isCancelled
                ? Optional.of(Objects.requireNonNullElse(row.getString("cancelled_by"), Transition.WALLET))
                : Optional.empty();
        return new Sale(terms, spending, earning, List.of(), parts, cancelledBy);
    }

    private static Sale.Part part(String text) {
        String[] fields = text.split(" ", -1);
        String code = fields[4].isEmpty() ? null : fields[4];
        String detail = "a part of the sale is not paid; see transfer " + fields[1];
        return new Sale.Part(
                Long.parseLong(fields[0]),
                step(new TransferId(fields[1]), fields[2], Integer.parseInt(fields[3]), code, detail));
    }

    private static SaleStep unordered(ResultSet row, SaleStep spending, boolean isCancelled) throws SQLException {
        String code = row.getString("earn_code");
        if (code != null) {
            boolean isPostponed = row.getObject("check_at") != null
                    && !isCancelled
                    && !spending.isFailed()
                    && !code.equals(WalletProblem.ORDER_PAID.code());
            return new SaleStep(
                    isPostponed ? SaleStep.State.PENDING : SaleStep.State.FAILED,
                    null,
                    new Transfer.Reason(code, row.getString("earn_reason")));
        }
        return spending.isFailed()
                ? new SaleStep(SaleStep.State.FAILED, null, spending.reason())
                : SaleStep.pending(null);
    }

    static SaleRefund refund(ResultSet row) throws SQLException {
        String failure = row.getString("failure_code");
        String forgottenTransaction = row.getString("found_in");
        String paidTo = row.getString("paid_to");
        SaleStep step = failure == null
                ? step(row, "transfer_id", "r")
                : new SaleStep(SaleStep.State.FAILED, null, new Transfer.Reason(failure, row.getString("failure")));
        // A failed refund of an earlier version is never continued.
        boolean isLeft = step.isFailed() && row.getObject("rest_spent") != null;
        SaleRefund.Rest rest = new SaleRefund.Rest(
                row.getLong("rest_spent") + (isLeft ? row.getLong("refunded") : 0),
                row.getLong("rest_earned") + (isLeft ? row.getLong("taken_back") + row.getLong("kept") : 0));
        return new SaleRefund(
                row.getString("id"),
                new Day(row.getInt("day")),
                row.getLong("at"),
                row.getString("request"),
                row.getLong("refunded"),
                row.getLong("taken_back"),
                row.getLong("kept"),
                step,
                new SaleRefund.Effect(
                        row.getLong("owed"),
                        row.getLong("settled"),
                        row.getLong("expired"),
                        LotSums.fromText(row.getString("shift")),
                        LotSums.fromText(row.getString("lapsed"))),
                new SaleRefund.Origin(
                        row.getString("part_of"),
                        rest,
                        forgottenTransaction == null ? null : TransactionId.fromHex(forgottenTransaction),
                        paidTo == null ? null : PublicKey.fromHex(paidTo)));
    }

    private static SaleStep step(ResultSet row, String idColumn, String alias) throws SQLException {
        String id = row.getString(idColumn);
        if (id == null) {
            return SaleStep.DONE;
        }
        return step(
                new TransferId(id),
                row.getString(alias + "_state"),
                row.getInt(alias + "_chain"),
                row.getString(alias + "_reason_code"),
                row.getString(alias + "_reason"));
    }

    private static SaleStep step(
            TransferId transfer, String stored, int chain, @Nullable String code, @Nullable String detail) {
        TransferState state = TransferState.ofCode(stored);
        if (state == TransferState.FINAL) {
            return chain < 0
                    ? new SaleStep(
                            SaleStep.State.FAILED,
                            transfer,
                            new Transfer.Reason(Transfer.NETWORK_RESET, "the network was reset after this payment"))
                    : new SaleStep(SaleStep.State.FINAL, transfer, null);
        }
        Transfer.Reason reason = new Transfer.Reason(Objects.requireNonNullElse(code, state.code()), detail);
        return state.isOpen()
                ? new SaleStep(SaleStep.State.PENDING, transfer, code == null ? null : reason)
                : new SaleStep(SaleStep.State.FAILED, transfer, reason);
    }
}
