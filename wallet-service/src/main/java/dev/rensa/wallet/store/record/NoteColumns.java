package dev.rensa.wallet.store.record;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.RequestNote;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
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

    private static final String IS_NOTED = "(reference IS NOT NULL OR metadata IS NOT NULL)";
    private static final String ERASE = " SET reference = NULL, metadata = NULL WHERE " + IS_NOTED + " AND ";
    private static final ObjectMapper JSON = new ObjectMapper();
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

    /** Erases the references and the metadata of a wallet's requests, and of the requests that pay its accounts. */
    public static void erase(Sql sql, WalletId wallet) throws SQLException {
        sql.update("UPDATE approval" + ERASE + "wallet_id = ?", wallet.value());
        sql.updateWithFreshPlan("UPDATE sent" + ERASE + "wallet_id = ?", wallet.value());
        List<PublicKey> accounts = sql.query(
                "SELECT public_key FROM account WHERE wallet_id = ?",
                row -> PublicKey.fromHex(row.getString(1)),
                wallet.value());
        for (PublicKey account : accounts) {
            sql.updateWithFreshPlan(
                    "UPDATE sent" + ERASE + "substr(counterparty, 1, 4) = substr(?, 1, 4) AND counterparty = ?",
                    account.toBytes(),
                    account.toBytes());
            sql.updateWithFreshPlan(
                    "UPDATE sent" + ERASE + "id IN (SELECT payment FROM sent_term WHERE term = ?)",
                    (Object) SearchTerm.COUNTERPARTY.of(account));
        }
        List<String> approvals = new ArrayList<>();
        sql.forEach("SELECT id, request, operations FROM approval WHERE " + IS_NOTED, row -> {
            if (!Collections.disjoint(payees(row), accounts)) {
                approvals.add(row.getString("id"));
            }
        });
        sql.batch("UPDATE approval" + ERASE + "id = ?", approvals, id -> Sql.values(id));
    }

    /** The request of an approval names the payee of coins, or the sender of its operations. */
    private static List<PublicKey> payees(ResultSet approval) throws SQLException {
        String address;
        try {
            address = JSON.readTree(approval.getString("request"))
                    .path("recipient")
                    .asText()
                    .strip()
                    .toLowerCase(Locale.ROOT);
        } catch (JsonProcessingException e) {
            throw new SQLException("the request of an approval cannot be read", e);
        }
        PublicKey named = Address.parse(address, address.substring(0, address.lastIndexOf('1')))
                .key();
        String operations = approval.getString("operations");
        return operations == null
                ? List.of(named)
                : AssetColumns.operations(operations).requested().stream()
                        .flatMap(operation -> OperationList.counterparties(operation, named).stream())
                        .toList();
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
