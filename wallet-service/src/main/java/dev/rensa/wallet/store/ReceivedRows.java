package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Maps received payments to and from rows. */
final class ReceivedRows {

    /** The immutable columns that the table of events does not have. */
    static final String PAYMENT_COLUMNS = "id, kind, wallet_id, account_index, recipient, sender, amount, memo";

    /** The immutable columns, followed by the mutable ones. */
    static final String COLUMNS = "network, " + PAYMENT_COLUMNS + ", height, position, block, block_at, state, version";

    /** The same with the number of the chain. */
    static final String SELECTED = COLUMNS + ", chain";

    static final String INSERT = "INSERT INTO received_payment (" + COLUMNS
            + ", updated_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

    /** The payment is now in another block, on the current chain. */
    static final String UPDATE =
            "UPDATE received_payment SET chain = 0, height = ?, position = ?, block = ?, block_at = ?,"
                    + " state = ?, version = ?, updated_at = ? WHERE network = ? AND id = ?";

    private static final int FIRST_CHANGING_COLUMN = 10;

    private ReceivedRows() {}

    static void setInsert(PreparedStatement statement, ReceivedPayment payment, long atMillis) throws SQLException {
        PublicKey sender = payment.sender();
        statement.setString(1, payment.network().toHex());
        statement.setString(2, payment.id().toHex());
        statement.setString(3, payment.kind().code());
        statement.setString(4, payment.wallet().value());
        statement.setInt(5, payment.account());
        statement.setString(6, payment.recipient().toHex());
        statement.setString(7, sender == null ? null : sender.toHex());
        statement.setLong(8, payment.amount().mon());
        statement.setString(9, payment.memo());
        setChanging(statement, FIRST_CHANGING_COLUMN, payment, atMillis);
    }

    static void setUpdate(PreparedStatement statement, ReceivedPayment payment, long atMillis) throws SQLException {
        setChanging(statement, 1, payment, atMillis);
        statement.setString(8, payment.network().toHex());
        statement.setString(9, payment.id().toHex());
    }

    private static void setChanging(PreparedStatement statement, int first, ReceivedPayment payment, long atMillis)
            throws SQLException {
        statement.setLong(first, payment.height());
        statement.setInt(first + 1, payment.position());
        statement.setString(first + 2, payment.block().toHex());
        statement.setLong(first + 3, payment.blockAtMillis());
        statement.setString(first + 4, payment.state().code());
        statement.setInt(first + 5, payment.version());
        statement.setLong(first + 6, atMillis);
    }

    /** Reads {@link #SELECTED}. */
    static ReceivedPayment read(ResultSet row) throws SQLException {
        String sender = row.getString("sender");
        return new ReceivedPayment(
                BlockHash.fromHex(row.getString("network")),
                Hash.fromHex(row.getString("id")),
                ReceivedPayment.Kind.ofCode(row.getString("kind")),
                new WalletId(row.getString("wallet_id")),
                row.getInt("account_index"),
                PublicKey.fromHex(row.getString("recipient")),
                sender == null ? null : PublicKey.fromHex(sender),
                Amount.ofMon(row.getLong("amount")),
                row.getString("memo"),
                row.getLong("height"),
                row.getInt("position"),
                BlockHash.fromHex(row.getString("block")),
                row.getLong("block_at"),
                ReceivedState.ofCode(row.getString("state")),
                row.getInt("version"),
                row.getInt("chain"));
    }
}
