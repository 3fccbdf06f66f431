package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Row;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Maps transfers to and from rows. */
final class TransferRows {

    /** The columns that {@link #readOrder} reads. */
    static final String ORDER_COLUMNS = "recipient, amount, fee, valid_until, memo, operations, expires_at";

    /** The columns that any step may change. */
    static final String PROGRESS_COLUMNS = "state, version, updated_at, height, block, reason_code, reason";

    /** The columns that change with the nonce or the transaction. */
    static final String SIGNING_COLUMNS = "nonce, raw, transaction_id, obstacles, left_out";

    private static final String COLUMNS = "id, network, wallet_id, account_index, sender, kind, " + ORDER_COLUMNS
            + ", idempotency_key, request_hash, created_at, " + PROGRESS_COLUMNS + ", " + SIGNING_COLUMNS + ", mark";

    /** The same with the key that the request had, on whichever chain, and the number of that chain. */
    static final String SELECTED =
            COLUMNS.replace("idempotency_key", "COALESCE(idempotency_key, former_key) AS named") + ", chain";

    static final String INSERT = Sql.insert("transfer", COLUMNS);

    /** Every id is below this: its first digit is no hexadecimal digit. */
    static final String ABOVE_ALL_IDS = "g";

    /** The {@code recipient} of assets. It is no key, so no program can mistake the row for a payment of coins. */
    private static final String NO_RECIPIENT = "assets";

    private TransferRows() {}

    /** The parameters of {@link #INSERT}. */
    static List<@Nullable Object> insertValues(Transfer transfer) {
        Transfer.Payer payer = transfer.payer();
        Transfer.Request request = transfer.request();
        Hash mark = request.mark();
        return Sql.values(
                transfer.id().value(),
                payer.network().toHex(),
                payer.wallet().value(),
                payer.account(),
                payer.sender().toHex(),
                request.kind(),
                orderValues(request.order()),
                text(request.idempotencyKey()),
                request.hash(),
                request.createdAtMillis(),
                progress(transfer),
                signing(transfer),
                text(mark == null ? null : mark.toHex()));
    }

    /** The values of {@link #ORDER_COLUMNS}. The table was made for coins, so assets fill its columns with 0 coins. */
    private static List<Object> orderValues(Order order) {
        return switch (order) {
            case Order.Coins coins ->
                List.of(
                        coins.recipient().toHex(),
                        coins.amount().mon(),
                        coins.fee().mon(),
                        coins.validUntil(),
                        coins.memo(),
                        text(null),
                        Sql.typed(
                                coins.expiresAtMillis() == Order.Coins.NO_EXPIRY ? null : coins.expiresAtMillis(),
                                JDBCType.BIGINT));
            case Order.Assets assets ->
                List.of(
                        NO_RECIPIENT,
                        0L,
                        assets.fee().mon(),
                        0L,
                        assets.memo(),
                        text(AssetColumns.encode(assets.operations())),
                        Sql.typed(null, JDBCType.BIGINT));
        };
    }

    /** The values of {@link #PROGRESS_COLUMNS}. */
    static List<Object> progress(Transfer transfer) {
        BlockHash block = transfer.block();
        return List.of(
                transfer.state().code(),
                transfer.version(),
                transfer.status().updatedAtMillis(),
                Sql.typed(transfer.height(), JDBCType.BIGINT),
                text(block == null ? null : block.toHex()),
                text(transfer.reasonCode()),
                text(transfer.reason()));
    }

    /** The values of {@link #SIGNING_COLUMNS}. */
    static List<Object> signing(Transfer transfer) {
        Transaction transaction = transfer.transaction();
        return List.of(
                Sql.typed(transfer.nonce(), JDBCType.BIGINT),
                text(transaction == null ? null : encode(transaction)),
                text(transaction == null ? null : transaction.id().toHex()),
                text(AssetColumns.encode(transfer.signing().obstacles())),
                transfer.linesLeftOut());
    }

    static String encode(Transaction transaction) {
        return HexFormat.of().formatHex(transaction.toBytes());
    }

    static Transaction decode(String raw) {
        return Transaction.decode(HexFormat.of().parseHex(raw));
    }

    private static Object text(@Nullable String value) {
        return Sql.typed(value, JDBCType.VARCHAR);
    }

    /**
     * The combined effect of several steps on a transfer.
     *
     * @param firstVersion the version after the first of them
     * @param after the transfer after the last
     * @param keepsTransaction whether none of them changed nonce or transaction
     */
    record Change(int firstVersion, Transfer after, boolean keepsTransaction) {
        /** Whether there is no row of it yet. */
        boolean isNew() {
            return firstVersion == 0;
        }
    }

    /** Returns one change per transfer, ordered by last step, so that a nonce is released before it is reused. */
    static List<Change> changes(List<Transition> transitions) {
        Map<TransferId, Change> changes = new LinkedHashMap<>();
        for (Transition transition : transitions) {
            Transfer after = transition.after();
            Change earlier = changes.remove(after.id());
            changes.put(
                    after.id(),
                    new Change(
                            earlier == null ? after.version() : earlier.firstVersion(),
                            after,
                            transition.keepsTransaction() && (earlier == null || earlier.keepsTransaction())));
        }
        return List.copyOf(changes.values());
    }

    static Transfer read(ResultSet row) throws SQLException {
        return of(Row.of(row));
    }

    static List<Transfer> of(List<? extends Row> rows) throws SQLException {
        List<Transfer> transfers = new ArrayList<>();
        for (Row row : rows) {
            transfers.add(of(row));
        }
        return transfers;
    }

    static Transfer of(Row row) throws SQLException {
        String raw = row.optionalText("raw");
        String block = row.optionalText("block");
        String mark = row.optionalText("mark");
        String reasonCode = row.optionalText("reason_code");
        return new Transfer(
                new TransferId(row.text("id")),
                new Transfer.Payer(
                        BlockHash.fromHex(row.text("network")),
                        new WalletId(row.text("wallet_id")),
                        row.integer("account_index"),
                        PublicKey.fromHex(row.text("sender"))),
                new Transfer.Request(
                        row.text("kind"),
                        readOrder(row),
                        row.optionalText("named"),
                        row.text("request_hash"),
                        mark == null ? null : Hash.fromHex(mark),
                        row.number("created_at")),
                new Transfer.Status(
                        TransferState.ofCode(row.text("state")),
                        row.integer("version"),
                        row.number("updated_at"),
                        reasonCode == null ? null : new Transfer.Reason(reasonCode, row.optionalText("reason")),
                        row.integer("chain")),
                new Transfer.Signing(
                        row.optionalNumber("nonce"),
                        raw == null ? null : decode(raw),
                        List.of(),
                        AssetColumns.obstacles(row.optionalText("obstacles"))),
                block == null ? null : new FollowedBlock(row.number("height"), BlockHash.fromHex(block)));
    }

    static TransferEvent readEvent(Row row) throws SQLException {
        return new TransferEvent(
                new TransferId(row.text("transfer_id")),
                row.integer("version"),
                row.number("at"),
                TransferState.ofCode(row.text("state")),
                row.text("actor"),
                row.text("cause"));
    }

    static Order readOrder(Row row) throws SQLException {
        String operations = row.optionalText("operations");
        if (operations != null) {
            return new Order.Assets(
                    AssetColumns.operations(operations), Amount.ofMon(row.number("fee")), row.text("memo"));
        }
        return new Order.Coins(
                PublicKey.fromHex(row.text("recipient")),
                Amount.ofMon(row.number("amount")),
                Amount.ofMon(row.number("fee")),
                row.number("valid_until"),
                row.text("memo"),
                row.number("expires_at"));
    }
}
