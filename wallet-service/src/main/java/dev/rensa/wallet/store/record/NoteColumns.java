package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.RequestNote;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The columns of {@code sent} and {@code approval} that have a request's note. They are outside the compressed record,
 * so that one statement erases them. The format never changes.
 *
 * <pre>
 * metadata = (name, value)*
 * </pre>
 */
public final class NoteColumns {
    public static final String NAMES = "reference, metadata, trace_id";

    private static final int EXPECTED_BYTES = 128;

    private NoteColumns() {}

    /** The values of {@link #NAMES}. */
    public static List<Object> values(RequestNote note) {
        String trace = note.traceId();
        return List.of(
                Sql.typed(note.reference(), JDBCType.VARCHAR),
                Sql.typed(encode(note.metadata()), JDBCType.BINARY),
                Sql.typed(trace == null ? null : HexFormat.of().parseHex(trace), JDBCType.BINARY));
    }

    public static RequestNote read(ResultSet row) throws SQLException {
        byte[] metadata = row.getBytes("metadata");
        byte[] trace = row.getBytes("trace_id");
        return new RequestNote(
                row.getString("reference"),
                metadata == null ? Map.of() : decode(metadata),
                trace == null ? null : HexFormat.of().formatHex(trace));
    }

    /** Erases the references and the metadata of a wallet's requests, and of the transfers to its accounts. */
    public static void erase(Sql sql, WalletId wallet) throws SQLException {
        String erase =
                " SET reference = NULL, metadata = NULL WHERE (reference IS NOT NULL OR metadata IS NOT NULL) AND ";
        sql.update("UPDATE approval" + erase + "wallet_id = ?", wallet.value());
        sql.updateWithFreshPlan("UPDATE sent" + erase + "wallet_id = ?", wallet.value());
        for (byte[] account : sql.query(
                "SELECT public_key FROM account WHERE wallet_id = ?",
                row -> HexFormat.of().parseHex(row.getString(1)),
                wallet.value())) {
            sql.updateWithFreshPlan(
                    "UPDATE sent" + erase + "substr(counterparty, 1, 4) = substr(?, 1, 4) AND counterparty = ?",
                    account,
                    account);
        }
    }

    private static byte @Nullable [] encode(Map<String, String> metadata) {
        if (metadata.isEmpty()) {
            return null;
        }
        ByteWriter out = new ByteWriter(EXPECTED_BYTES);
        metadata.forEach((name, value) -> {
            Fields.writeText(out, name);
            Fields.writeText(out, value);
        });
        return out.toBytes();
    }

    private static Map<String, String> decode(byte[] bytes) {
        Map<String, String> metadata = new HashMap<>();
        ByteReader in = new ByteReader(bytes);
        while (in.remaining() > 0) {
            metadata.put(Fields.readText(in), Fields.readText(in));
        }
        return metadata;
    }
}
