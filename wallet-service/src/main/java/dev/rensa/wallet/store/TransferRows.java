package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.Transition;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Maps transfers to and from rows. */
final class TransferRows {

    /** The columns that {@link #readOrder} reads. */
    static final String ORDER_COLUMNS = "recipient, amount, fee, valid_until, memo";

    static final String COLUMNS = "id, network, wallet_id, account_index, sender, kind, " + ORDER_COLUMNS
            + ", idempotency_key, request_hash, created_at, state, version, updated_at, nonce, raw,"
            + " height, block, reason_code, reason, transaction_id, mark";

    /** The same with the key that the request had, on whichever chain, and the number of that chain. */
    static final String SELECTED =
            COLUMNS.replace("idempotency_key", "COALESCE(idempotency_key, former_key) AS named") + ", chain";

    static final String INSERT = "INSERT INTO transfer (" + COLUMNS
            + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    /**
     * Updates only the previous version, because a lost update would lose a payment. Open transfers always belong to
     * the current chain.
     */
    static final String UPDATE = "UPDATE transfer SET state = ?, version = ?, updated_at = ?, nonce = ?, raw = ?,"
            + " height = ?, block = ?, reason_code = ?, reason = ?, transaction_id = ?,"
            + " chain = CASE WHEN ? = 1 THEN 0 ELSE chain END WHERE id = ? AND version = ?";

    /** Every id is below this: its first digit is no hexadecimal digit. */
    static final String ABOVE_ALL_IDS = "g";

    private static final int FIRST_CHANGING_COLUMN = 15;
    private static final int MARK_COLUMN = 25;

    private TransferRows() {}

    static void setInsert(PreparedStatement statement, Transfer transfer) throws SQLException {
        Order order = transfer.order();
        statement.setString(1, transfer.id().value());
        statement.setString(2, transfer.network().toHex());
        statement.setString(3, transfer.wallet().value());
        statement.setInt(4, transfer.account());
        statement.setString(5, transfer.sender().toHex());
        statement.setString(6, transfer.kind());
        statement.setString(7, order.recipient().toHex());
        statement.setLong(8, order.amount().mon());
        statement.setLong(9, order.fee().mon());
        statement.setLong(10, order.validUntil());
        statement.setString(11, order.memo());
        statement.setString(12, transfer.idempotencyKey());
        statement.setString(13, transfer.requestHash());
        statement.setLong(14, transfer.createdAtMillis());
        setChanging(statement, FIRST_CHANGING_COLUMN, transfer);
        Hash mark = transfer.mark();
        statement.setString(MARK_COLUMN, mark == null ? null : mark.toHex());
    }

    static void setUpdate(PreparedStatement statement, Change change) throws SQLException {
        setChanging(statement, 1, change.after());
        statement.setInt(11, change.after().state().isOpen() ? 1 : 0);
        statement.setString(12, change.after().id().value());
        statement.setInt(13, change.firstVersion() - 1);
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
        String raw = row.getString("raw");
        String block = row.getString("block");
        String mark = row.getString("mark");
        return new Transfer(
                new TransferId(row.getString("id")),
                BlockHash.fromHex(row.getString("network")),
                new WalletId(row.getString("wallet_id")),
                row.getInt("account_index"),
                PublicKey.fromHex(row.getString("sender")),
                row.getString("kind"),
                readOrder(row),
                row.getString("named"),
                row.getString("request_hash"),
                mark == null ? null : Hash.fromHex(mark),
                row.getLong("created_at"),
                TransferState.ofCode(row.getString("state")),
                row.getInt("version"),
                row.getLong("updated_at"),
                NullableLong.get(row, "nonce"),
                raw == null ? null : Transaction.decode(HexFormat.of().parseHex(raw)),
                List.of(),
                NullableLong.get(row, "height"),
                block == null ? null : BlockHash.fromHex(block),
                row.getString("reason_code"),
                row.getString("reason"),
                row.getInt("chain"));
    }

    static Order readOrder(ResultSet row) throws SQLException {
        return new Order(
                PublicKey.fromHex(row.getString("recipient")),
                Amount.ofMon(row.getLong("amount")),
                Amount.ofMon(row.getLong("fee")),
                row.getLong("valid_until"),
                row.getString("memo"));
    }

    private static void setChanging(PreparedStatement statement, int first, Transfer transfer) throws SQLException {
        Transaction transaction = transfer.transaction();
        BlockHash block = transfer.block();
        statement.setString(first, transfer.state().code());
        statement.setInt(first + 1, transfer.version());
        statement.setLong(first + 2, transfer.updatedAtMillis());
        NullableLong.set(statement, first + 3, transfer.nonce());
        statement.setString(
                first + 4, transaction == null ? null : HexFormat.of().formatHex(transaction.toBytes()));
        NullableLong.set(statement, first + 5, transfer.height());
        statement.setString(first + 6, block == null ? null : block.toHex());
        statement.setString(first + 7, transfer.reasonCode());
        statement.setString(first + 8, transfer.reason());
        statement.setString(
                first + 9, transaction == null ? null : transaction.id().toHex());
    }
}
