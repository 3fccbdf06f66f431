package dev.rensa.wallet.store.record;

import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Bytes32;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * What a list can search for. A payment's row has one value of each kind. A payment with more values, such as a payout
 * of assets, has the others in {@code sent_term} or {@code received_term}.
 */
public enum SearchTerm {
    MEMO('m'),
    COUNTERPARTY('c'),
    ASSET('a');

    private final char prefix;

    SearchTerm(char prefix) {
        this.prefix = prefix;
    }

    /** The column that has the first value. */
    public String column() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** A further value as the column {@code term} has it. The value is a text, a key or an asset's id. */
    public byte[] of(Object value) {
        byte[] bytes =
                value instanceof Bytes32 fixed ? fixed.toBytes() : ((String) value).getBytes(StandardCharsets.UTF_8);
        return new ByteWriter(bytes.length + 1)
                .writeU8(prefix)
                .writeBytes(bytes)
                .toBytes();
    }

    /**
     * The condition that a payment in a table has a value. Its parameters are the value and its term. PostgreSQL could
     * evaluate EXISTS after OR by reading all terms, but not a subquery with a limit.
     */
    public String matchesSql(String table) {
        return ("(%1$s.%2$s = ? OR (%1$s.asset IS NOT NULL AND (SELECT 1 FROM %1$s_term AS own"
                        + " WHERE own.term = ? AND own.payment = %1$s.id LIMIT 1) = 1))")
                .formatted(table, column());
    }
}
