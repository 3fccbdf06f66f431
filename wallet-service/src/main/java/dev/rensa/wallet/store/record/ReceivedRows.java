package dev.rensa.wallet.store.record;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.HoldIncome;
import dev.rensa.wallet.received.ReceivedPayment;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Inserts and reads the rows of the table {@code received}. The counterparty is the sender. */
public final class ReceivedRows {
    private static final String HOLD_COLUMNS = "hold_origin, hold_id, hold_transaction";

    private static final String COLUMNS =
            "id, wallet_id, account_index, recipient, amount, operations, request_id, chain, " + PaymentTerms.COLUMNS
                    + ", " + ReceivedStep.COLUMNS + ", " + HOLD_COLUMNS;

    /** The columns that {@link #read} needs. */
    public static final String SELECTED = COLUMNS + ", " + NetworkNumbers.HASH + " AS network_hash";

    public static final String SELECT = "SELECT " + SELECTED + " FROM received";

    /** Takes a network, and needs a comparison for the id. The sum keeps the planner from the indexes of heights. */
    public static final String BY_ID = " WHERE network + 0 = " + NetworkNumbers.OF_HASH + " AND id";

    private static final RowWriter.Insert INSERT = RowWriter.Insert.into("received", COLUMNS + ", network");

    private ReceivedRows() {}

    /** Inserts payments that have never lost their block. */
    public static void insert(Sql sql, List<ReceivedPayment> payments) throws SQLException {
        insert(sql, RowWriter.CURRENT, payments);
    }

    public static void insert(Sql sql, RowWriter writer, List<ReceivedPayment> payments) throws SQLException {
        Map<BlockHash, Long> networks =
                NetworkNumbers.assign(sql, payments.stream().map(ReceivedPayment::network));
        List<List<@Nullable Object>> furtherTerms = new ArrayList<>();
        writer.insert(sql, INSERT, payments, payment -> {
            PaymentTerms terms = new PaymentTerms(payment);
            furtherTerms.addAll(terms.further(payment.id().toBytes()));
            ReceivedAssets assets = payment.assets();
            byte[] operations =
                    assets == null ? null : Compression.compress(AssetColumns.toBytes(assets), terms.dictionary());
            String request = payment.requestId();
            return Sql.values(
                    payment.id(),
                    payment.wallet().value(),
                    payment.account(),
                    payment.recipient(),
                    payment.amount().mon(),
                    Sql.typed(operations, JDBCType.BINARY),
                    Sql.typed(request == null ? null : HexFormat.of().parseHex(request), JDBCType.BINARY),
                    payment.chain(),
                    terms.values(),
                    ReceivedStep.of(payment, 0).values(),
                    holdValues(payment.fromHold()),
                    networks.get(payment.network()));
        });
        PaymentTerms.insertFurther(sql, writer, "received", furtherTerms);
    }

    /** Marks the prices among stored payments. Release 0.8 has stored them without the mark. */
    public static void markPrices(Sql sql, List<ReceivedPayment> payments) throws SQLException {
        sql.batch(
                "UPDATE received SET " + HOLD_COLUMNS.replace(",", " = ?,") + " = ?" + BY_ID + " = ?",
                payments.stream().filter(ReceivedPayment::hasPrice).toList(),
                payment -> Sql.values(holdValues(payment.fromHold()), payment.network(), payment.id()));
    }

    private static List<Object> holdValues(@Nullable HoldIncome from) {
        return List.of(
                Sql.typed(from == null ? null : from.origin().code(), JDBCType.VARCHAR),
                Sql.typed(from == null ? null : from.hold().toBytes(), JDBCType.BINARY),
                Sql.typed(from == null ? null : from.transaction().toBytes(), JDBCType.BINARY));
    }

    /** Reads the column {@code hold_origin}. */
    public static HoldIncome.@Nullable Origin origin(ResultSet row) throws SQLException {
        String code = row.getString("hold_origin");
        return code == null ? null : HoldIncome.Origin.ofCode(code);
    }

    private static @Nullable HoldIncome fromHold(ResultSet row) throws SQLException {
        HoldIncome.Origin origin = origin(row);
        return origin == null
                ? null
                : new HoldIncome(
                        origin, TransactionId.of(row.getBytes("hold_transaction")), Hash.of(row.getBytes("hold_id")));
    }

    public static ReceivedPayment read(ResultSet row) throws SQLException {
        return read(row, ReceivedStep.read(row), new WalletId(row.getString("wallet_id")), row.getInt("account_index"));
    }

    /** The payment as it was after a step, in the wallet that had its account then. */
    public static ReceivedPayment read(ResultSet row, ReceivedStep step, WalletId wallet, int account)
            throws SQLException {
        PublicKey recipient = PublicKey.of(row.getBytes("recipient"));
        byte[] sender = row.getBytes("counterparty");
        byte[] operations = row.getBytes("operations");
        byte[] request = row.getBytes("request_id");
        ReceivedPayment.Kind ofCoins = sender == null ? ReceivedPayment.Kind.REWARD : ReceivedPayment.Kind.PAYMENT;
        return new ReceivedPayment(
                BlockHash.of(row.getBytes("network_hash")),
                Hash.of(row.getBytes("id")),
                operations == null ? ofCoins : ReceivedPayment.Kind.ASSETS,
                wallet,
                account,
                recipient,
                sender == null ? null : PublicKey.of(sender),
                Amount.ofMon(row.getLong("amount")),
                row.getString("memo"),
                step.height(),
                step.position(),
                step.block(),
                step.blockAtMillis(),
                step.state(),
                step.version(),
                row.getInt("chain"),
                operations == null
                        ? null
                        : AssetColumns.received(
                                Compression.expand(operations, PaymentTerms.dictionary(recipient, row))),
                request == null ? null : HexFormat.of().formatHex(request),
                fromHold(row));
    }
}
