package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The bytes of {@code sent.record} before compression: the parts of a transfer that no query compares. The format never
 * changes.
 *
 * <pre>
 * record = flags, time, request's hash, [mark], memo, (operations | recipient, deadline), obstacles, [transaction]
 * </pre>
 */
final class RecordFormat {
    private static final int OF_ASSETS = 1;

    /** The request's hash is stored as 32 bytes, and not as text. */
    private static final int BINARY_HASH = 2;

    /** The mark follows from the wallet and the idempotency key. */
    private static final int DERIVED_MARK = 4;

    private static final int STORED_MARK = 8;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final int EXPECTED_BYTES = 512;

    /** A record, completed by the columns of its row. */
    record Content(Transfer.Request request, Transfer.Signing signing) {}

    private RecordFormat() {}

    static byte[] encode(TransferId id, WalletId wallet, Content content) {
        Transfer.Request request = content.request();
        Hash mark = request.mark();
        boolean isHash = HASH.matcher(request.hash()).matches();
        boolean isDerived = Marks.of(wallet, request.idempotencyKey(), id).equals(mark);
        ByteWriter out = new ByteWriter(EXPECTED_BYTES)
                .writeU8((request.order() instanceof Order.Assets ? OF_ASSETS : 0)
                        | (isHash ? BINARY_HASH : 0)
                        | (isDerived ? DERIVED_MARK : 0)
                        | (mark != null && !isDerived ? STORED_MARK : 0));
        Fields.writeNumber(out, request.createdAtMillis());
        if (isHash) {
            out.writeFixed(Hash.fromHex(request.hash()));
        } else {
            Fields.writeText(out, request.hash());
        }
        if (mark != null && !isDerived) {
            out.writeFixed(mark);
        }
        Fields.writeText(out, request.order().memo());
        switch (request.order()) {
            case Order.Assets assets -> Fields.writeBytes(out, AssetColumns.toBytes(assets.operations()));
            case Order.Coins coins -> Fields.writeNumber(out.writeFixed(coins.recipient()), coins.validUntil());
        }
        Fields.writeText(
                out,
                Objects.requireNonNullElse(AssetColumns.encode(content.signing().obstacles()), ""));
        Optional.ofNullable(content.signing().transaction()).ifPresent(signed -> signed.write(out));
        return out.toBytes();
    }

    static Content decode(TransferId id, WalletId wallet, byte[] record, ResultSet row) throws SQLException {
        ByteReader in = new ByteReader(record);
        int flags = in.readU8();
        long createdAtMillis = Fields.readNumber(in);
        String hash = (flags & BINARY_HASH) == 0
                ? Fields.readText(in)
                : Hash.of(Fields.readHash(in)).toHex();
        String key = row.getString("named");
        Hash stored = (flags & STORED_MARK) == 0 ? null : Hash.of(Fields.readHash(in));
        Hash mark = (flags & DERIVED_MARK) == 0 ? stored : Marks.of(wallet, key, id);
        String memo = Fields.readText(in);
        Amount fee = Amount.ofMon(row.getLong("fee"));
        Order order = (flags & OF_ASSETS) == 0
                ? new Order.Coins(
                        PublicKey.of(Fields.readHash(in)),
                        Amount.ofMon(row.getLong("amount")),
                        fee,
                        Fields.readNumber(in),
                        memo,
                        row.getLong("expires_at"))
                : new Order.Assets(AssetColumns.operations(Fields.readBytes(in)), fee, memo);
        String obstacles = Fields.readText(in);
        return new Content(
                new Transfer.Request(
                        row.getString("kind"), order, key, hash, mark, createdAtMillis, NoteColumns.read(row)),
                new Transfer.Signing(
                        Sql.nullableLong(row, "nonce"),
                        in.remaining() == 0 ? null : Transaction.decode(in.readBytes(in.remaining())),
                        List.of(),
                        AssetColumns.obstacles(obstacles.isEmpty() ? null : obstacles)));
    }
}
