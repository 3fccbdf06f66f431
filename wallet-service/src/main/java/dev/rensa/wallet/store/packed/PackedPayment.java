package dev.rensa.wallet.store.packed;

import dev.rensa.protocol.crypto.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * All rows of one payment.
 *
 * @param events in the order of their numbers
 */
public record PackedPayment(PaymentKind kind, PackedRow row, List<PackedRow> events, List<PackedRow> operations) {
    /** Digits of an id that the index contains: all of a transfer's, and half of a received payment's. */
    static final int INDEXED_DIGITS = 32;

    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}|[0-9a-f]{64}");
    private static final long PLACES_PER_BLOCK = 1 << 24;

    /** Eight bytes of a hash. Two values can share them, so readers check the rows that they find. Never changes. */
    public static long fingerprint(String value) {
        return ByteBuffer.wrap(Sha256.hash(value.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }

    /** Orders payments by height and position. A reward has the position -1. */
    public static long place(long height, long position) {
        return Math.addExact(Math.multiplyExact(height, PLACES_PER_BLOCK), position + 1);
    }

    /** The lowest place above a height. */
    public static long placeAbove(long height) {
        return place(Math.clamp(height, Integer.MIN_VALUE, Long.MAX_VALUE / PLACES_PER_BLOCK - 1) + 1, -1);
    }

    public static byte[] indexed(String id) {
        return HexFormat.of().parseHex(id, 0, INDEXED_DIGITS);
    }

    /** Clients can ask for any text. */
    static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    public String id() {
        return row.text("id");
    }

    /** The rows in the order of {@link PaymentKind#tables}. */
    List<List<PackedRow>> parts() {
        return List.of(List.of(row), events, operations);
    }

    /** The index has room for one asset, one counterparty and one memo. All operations must share them. */
    boolean fitsIndex() {
        if (row.optionalText("operations") == null) {
            return isId(id()) && operations.isEmpty();
        }
        String memo = row.text("memo");
        long kinds = operations.stream()
                .map(operation -> operation.valuesOf(List.of("asset", "counterparty", "memo")))
                .distinct()
                .count();
        return isId(id())
                && kinds == 1
                && (memo.isEmpty() || memo.equals(operations.getFirst().text("memo")));
    }

    /** What lookups compare, by the column of the index that has its fingerprint. */
    public Map<String, @Nullable String> terms() {
        boolean isSent = kind == PaymentKind.TRANSFER;
        PackedRow operation = operations.isEmpty() ? null : operations.getFirst();
        String memo = (operation == null ? row : operation).text("memo");
        Map<String, @Nullable String> terms = new LinkedHashMap<>();
        terms.put("network", row.text("network"));
        terms.put("wallet", row.text("wallet_id"));
        terms.put("account", row.text(isSent ? "sender" : "recipient"));
        terms.put(
                "counterparty",
                operation == null ? row.optionalText(isSent ? "recipient" : "sender") : operation.text("counterparty"));
        terms.put("memo", memo.isEmpty() ? null : memo);
        terms.put("asset", operation == null ? null : operation.text("asset"));
        if (isSent) {
            terms.put("request_key", row.optionalText("idempotency_key"));
        }
        return terms;
    }

    PackedRow indexRow(long segment) {
        Map<String, Object> values = new LinkedHashMap<>();
        terms().forEach((column, term) -> {
            if (term != null) {
                values.put(column, fingerprint(term));
            }
        });
        String number = kind == PaymentKind.TRANSFER ? "nonce" : "block_at";
        values.put(number, row.number(number));
        values.put("place", place(row.number("height"), row.number("position")));
        values.put("segment", segment);
        values.put("id", indexed(id()));
        return new PackedRow(values);
    }

    /** The row as queries select it, which give the key of a request the name {@code named}. */
    public PackedRow selected() {
        String key = row.optionalText("idempotency_key");
        return key == null ? row : row.with(Map.of("named", key));
    }
}
