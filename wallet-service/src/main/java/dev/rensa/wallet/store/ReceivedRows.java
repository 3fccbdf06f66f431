package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.database.Row;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps received payments to and from rows. */
final class ReceivedRows {

    /** The immutable columns that the table of events does not have. */
    static final String PAYMENT_COLUMNS =
            "id, kind, wallet_id, account_index, recipient, sender, amount, memo, operations, request_id";

    /** The immutable columns, followed by the mutable ones. */
    static final String COLUMNS = "network, " + PAYMENT_COLUMNS + ", height, position, block, block_at, state, version";

    /** The same with the number of the chain. */
    static final String SELECTED = COLUMNS + ", chain";

    static final String INSERT = Sql.insert("received_payment", COLUMNS + ", updated_at");

    /** The payment is now in another block, on the current chain. */
    static final String UPDATE =
            "UPDATE received_payment SET chain = 0, height = ?, position = ?, block = ?, block_at = ?,"
                    + " state = ?, version = ?, updated_at = ? WHERE network = ? AND id = ?";

    private ReceivedRows() {}

    static List<@Nullable Object> insertValues(ReceivedPayment payment, long atMillis) {
        PublicKey sender = payment.sender();
        ReceivedAssets assets = payment.assets();
        return Sql.values(
                payment.network().toHex(),
                payment.id().toHex(),
                payment.kind().code(),
                payment.wallet().value(),
                payment.account(),
                payment.recipient().toHex(),
                Sql.typed(sender == null ? null : sender.toHex(), JDBCType.VARCHAR),
                payment.amount().mon(),
                payment.memo(),
                Sql.typed(assets == null ? null : AssetColumns.encode(assets), JDBCType.VARCHAR),
                Sql.typed(payment.requestId(), JDBCType.VARCHAR),
                mutable(payment),
                atMillis);
    }

    static List<@Nullable Object> updateValues(ReceivedPayment payment, long atMillis) {
        return Sql.values(
                mutable(payment),
                atMillis,
                payment.network().toHex(),
                payment.id().toHex());
    }

    /** Height, position, block, its time, state and version. */
    static List<Object> mutable(ReceivedPayment payment) {
        return List.of(
                payment.height(),
                payment.position(),
                payment.block().toHex(),
                payment.blockAtMillis(),
                payment.state().code(),
                payment.version());
    }

    /** Reads {@link #SELECTED}. */
    static ReceivedPayment read(ResultSet row) throws SQLException {
        return of(Row.of(row));
    }

    static ReceivedPayment of(Row row) throws SQLException {
        String sender = row.optionalText("sender");
        String operations = row.optionalText("operations");
        return new ReceivedPayment(
                BlockHash.fromHex(row.text("network")),
                Hash.fromHex(row.text("id")),
                ReceivedPayment.Kind.ofCode(row.text("kind")),
                new WalletId(row.text("wallet_id")),
                row.integer("account_index"),
                PublicKey.fromHex(row.text("recipient")),
                sender == null ? null : PublicKey.fromHex(sender),
                Amount.ofMon(row.number("amount")),
                row.text("memo"),
                row.number("height"),
                row.integer("position"),
                BlockHash.fromHex(row.text("block")),
                row.number("block_at"),
                ReceivedState.ofCode(row.text("state")),
                row.integer("version"),
                row.integer("chain"),
                operations == null ? null : AssetColumns.received(operations),
                row.optionalText("request_id"));
    }
}
