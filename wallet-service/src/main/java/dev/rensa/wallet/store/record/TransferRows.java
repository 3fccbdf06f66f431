package dev.rensa.wallet.store.record;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.nio.ByteBuffer;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Inserts and reads the rows of the table {@code sent}. */
public final class TransferRows {
    /** The columns that any step may change. */
    static final String PROGRESS_COLUMNS = "state, version, updated_at, height, block, reason_code, reason";

    /** The columns that change with the nonce or the transaction. */
    static final String SIGNING_COLUMNS = "nonce, transaction_id, transaction_prefix, left_out, record, history";

    private static final String REQUEST_COLUMNS =
            "id, wallet_id, account_index, sender, kind, amount, fee, expires_at, " + PaymentTerms.COLUMNS + ", "
                    + NoteColumns.NAMES;

    /** The columns that {@link #read} needs. {@code named} is the key that the request had, on whichever chain. */
    public static final String SELECTED = REQUEST_COLUMNS + ", " + PROGRESS_COLUMNS
            + ", nonce, record, history, chain, COALESCE(idempotency_key, former_key) AS named, " + NetworkNumbers.HASH
            + " AS network_hash";

    public static final String SELECT = "SELECT " + SELECTED + " FROM sent";

    /** The condition of the index {@code sent_open}. */
    public static final String OPEN =
            "(state = 'requested' OR state = 'reserved' OR state = 'signed' OR state = 'submitted' OR state = 'mined')";

    /** The condition of the index {@code sent_by_nonce}. */
    public static final String HOLDS_NONCE =
            "(state = 'reserved' OR state = 'signed' OR state = 'submitted' OR state = 'mined')";

    /** The condition of the index {@code sent_unpaid}. */
    public static final String UNPAID = "(state = 'failed' OR state = 'replaced' OR state = 'expired')";

    private static final RowWriter.Insert INSERT = RowWriter.Insert.into(
            "sent",
            String.join(
                    ", ",
                    REQUEST_COLUMNS,
                    PROGRESS_COLUMNS,
                    SIGNING_COLUMNS,
                    "network, idempotency_key, former_key, chain, flags"));

    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    private TransferRows() {}

    /** The value of the column {@code id}. A client can ask for any text, which then matches no row. */
    public static byte[] key(TransferId id) {
        return ID.matcher(id.value()).matches() ? HexFormat.of().parseHex(id.value()) : new byte[1];
    }

    public static List<byte[]> keys(Collection<TransferId> ids) {
        return ids.stream().map(TransferRows::key).toList();
    }

    public static TransferId id(byte[] key) {
        return new TransferId(HexFormat.of().formatHex(key));
    }

    /** The value of the column {@code transaction_prefix}. Several transactions can have the same. */
    public static int prefix(TransactionId transaction) {
        return ByteBuffer.wrap(transaction.toBytes()).getInt();
    }

    public static void insert(Sql sql, List<StoredTransfer> transfers) throws SQLException {
        insert(sql, RowWriter.CURRENT, transfers, Set.of());
    }

    /** Inserts transfers, of which some have released their idempotency keys at a reset of the network. */
    public static void insert(Sql sql, RowWriter writer, List<StoredTransfer> transfers, Set<TransferId> released)
            throws SQLException {
        Map<BlockHash, Long> networks = NetworkNumbers.assign(
                sql, transfers.stream().map(each -> each.transfer().network()));
        List<List<@Nullable Object>> furtherTerms = new ArrayList<>();
        writer.insert(sql, INSERT, transfers, stored -> {
            Transfer transfer = stored.transfer();
            PaymentTerms terms = new PaymentTerms(transfer);
            furtherTerms.addAll(terms.further(key(transfer.id())));
            List<Object> keys = List.of(text(transfer.request().idempotencyKey()), text(null));
            return Sql.values(
                    request(transfer),
                    terms.values(),
                    NoteColumns.values(transfer.request().note()),
                    progress(transfer),
                    signing(stored, transfer.request(), terms.dictionary()),
                    networks.get(transfer.network()),
                    released.contains(transfer.id()) ? keys.reversed() : keys,
                    transfer.status().chain(),
                    TransferFlag.of(stored.history())
                            | TransferFlag.SEVERAL_ASSETS.bitIf(terms.hasSeveralAssets())
                            | TransferFlag.SPENDS_COINS.bitIf(
                                    stored.transfer().order() instanceof Order.Assets it && it.spendsCoins()));
        });
        PaymentTerms.insertFurther(sql, writer, "sent", furtherTerms);
    }

    private static List<Object> request(Transfer transfer) {
        Order order = transfer.order();
        return List.of(
                key(transfer.id()),
                transfer.wallet().value(),
                transfer.payer().account(),
                transfer.sender(),
                transfer.request().kind(),
                order.cost().minus(order.fee()).mon(),
                order.fee().mon(),
                order instanceof Order.Coins coins ? coins.expiresAtMillis() : Order.Coins.NO_EXPIRY);
    }

    /** The values of {@link #PROGRESS_COLUMNS}. */
    static List<Object> progress(Transfer transfer) {
        return List.of(
                transfer.state().code(),
                transfer.version(),
                transfer.status().updatedAtMillis(),
                Sql.typed(transfer.height(), JDBCType.BIGINT),
                Sql.typed(transfer.block(), JDBCType.BINARY),
                text(transfer.reasonCode()),
                text(transfer.reason()));
    }

    /** The values of {@link #SIGNING_COLUMNS}. Queries need the transaction's id only for assets and unpaid transfers. */
    static List<Object> signing(StoredTransfer stored, Transfer.Request request, byte[] dictionary) {
        Transfer transfer = stored.transfer();
        Transaction signed = transfer.transaction();
        boolean needsId = transfer.state().isUnpaid() || signed instanceof AssetTransaction;
        byte[] record = RecordFormat.encode(
                transfer.id(), transfer.wallet(), new RecordFormat.Content(request, transfer.signing()));
        return List.of(
                Sql.typed(transfer.nonce(), JDBCType.BIGINT),
                Sql.typed(signed != null && needsId ? signed.id() : null, JDBCType.BINARY),
                Sql.typed(signed == null ? null : prefix(signed.id()), JDBCType.INTEGER),
                transfer.linesLeftOut(),
                Compression.compress(record, dictionary),
                HistoryFormat.encode(transfer, stored.history()));
    }

    private static Object text(@Nullable String value) {
        return Sql.typed(value, JDBCType.VARCHAR);
    }

    public static Transfer read(ResultSet row) throws SQLException {
        TransferId id = id(row.getBytes("id"));
        Transfer.Payer payer = new Transfer.Payer(
                BlockHash.of(row.getBytes("network_hash")),
                new WalletId(row.getString("wallet_id")),
                row.getInt("account_index"),
                PublicKey.of(row.getBytes("sender")));
        byte[] record = Compression.expand(row.getBytes("record"), PaymentTerms.dictionary(payer.sender(), row));
        RecordFormat.Content content = RecordFormat.decode(id, payer.wallet(), record, row);
        String reasonCode = row.getString("reason_code");
        byte[] block = row.getBytes("block");
        return new Transfer(
                id,
                payer,
                content.request(),
                new Transfer.Status(
                        TransferState.ofCode(row.getString("state")),
                        row.getInt("version"),
                        row.getLong("updated_at"),
                        reasonCode == null ? null : new Transfer.Reason(reasonCode, row.getString("reason")),
                        row.getInt("chain")),
                content.signing(),
                block == null ? null : new FollowedBlock(row.getLong("height"), BlockHash.of(block)));
    }

    public static StoredTransfer readWithHistory(ResultSet row) throws SQLException {
        Transfer transfer = read(row);
        return new StoredTransfer(transfer, HistoryFormat.decode(transfer, row.getBytes("history")));
    }
}
