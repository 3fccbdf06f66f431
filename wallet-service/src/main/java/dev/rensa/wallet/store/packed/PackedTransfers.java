package dev.rensa.wallet.store.packed;

import static dev.rensa.wallet.store.packed.PackedPayment.fingerprint;
import static dev.rensa.wallet.store.packed.PaymentKind.TRANSFER;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the packed payments that the writer and the tracker ask for. All are final and on the current chain. */
public final class PackedTransfers {
    private final Sql sql;
    private final Segments segments;

    public PackedTransfers(Sql sql, Dialect dialect) {
        this.sql = sql;
        this.segments = new Segments(sql, dialect);
    }

    public Optional<PackedPayment> find(String id) throws SQLException {
        return segments.find(TRANSFER, List.of(id)).stream().findFirst();
    }

    /** The packed ones among some ids. */
    public List<String> among(Collection<String> ids) throws SQLException {
        return segments.entriesOf(TRANSFER, ids).stream()
                .map(Segments.Entry::id)
                .filter(Set.copyOf(ids)::contains)
                .toList();
    }

    public List<PackedRow> byKeys(String network, String wallet, List<String> keys) throws SQLException {
        Set<String> wanted = Set.copyOf(keys);
        List<PackedPayment> found = new ArrayList<>();
        for (List<Long> chunk : Sql.chunks(
                wanted.stream().map(PackedPayment::fingerprint).distinct().toList())) {
            // Only the index of keys has the sum, so no planner reads all transfers of the wallet.
            found.addAll(segments.select(
                    TRANSFER,
                    "wallet + 0 = ? AND request_key IN " + Sql.placeholders(chunk.size()),
                    fingerprint(wallet),
                    chunk));
        }
        return rows(found, network, "wallet_id", wallet).stream()
                .filter(row -> wanted.contains(row.text("idempotency_key")))
                .toList();
    }

    /** The transfer with the highest nonce below one. */
    public Optional<PackedRow> last(String network, String sender, long belowNonce) throws SQLException {
        String condition = "account = ? AND network + 0 = ? AND nonce < ? ORDER BY nonce DESC LIMIT 1";
        List<PackedPayment> found =
                segments.select(TRANSFER, condition, fingerprint(sender), fingerprint(network), belowNonce);
        return rows(found, network, "sender", sender).stream().findFirst();
    }

    public boolean has(String network, Transaction transaction) throws SQLException {
        String sender = transaction.sender().toHex();
        List<PackedPayment> found =
                segments.select(TRANSFER, "account = ? AND nonce = ?", fingerprint(sender), transaction.nonce());
        return rows(found, network, "sender", sender).stream()
                .anyMatch(row -> transaction.id().toHex().equals(row.optionalText("transaction_id")));
    }

    public List<PackedRow> above(String network, long height) throws SQLException {
        List<PackedPayment> found = segments.select(
                TRANSFER, "network = ? AND place >= ?", fingerprint(network), PackedPayment.placeAbove(height));
        return rows(found, network, "network", network);
    }

    /** A transfer of assets, with the fingerprint of its asset. */
    public record AssetUse(Segments.Entry entry, long asset) {}

    /** The latest transfers of assets of a wallet. */
    public List<AssetUse> assetUses(String network, String wallet, int limit) throws SQLException {
        return sql.queryWithFreshPlan(
                "SELECT " + Segments.Entry.COLUMNS + ", asset FROM packed_transfer"
                        + " WHERE wallet = ? AND network + 0 = ? AND asset + 0 IS NOT NULL ORDER BY id DESC LIMIT ?",
                row -> new AssetUse(Segments.Entry.MAPPER.map(row), row.getLong("asset")),
                fingerprint(wallet),
                fingerprint(network),
                limit);
    }

    public String assetOf(AssetUse use) throws SQLException {
        return segments.load(TRANSFER, List.of(use.entry()))
                .getFirst()
                .operations()
                .getFirst()
                .text("asset");
    }

    /** Leaves out payments that only have the same fingerprints. */
    private static List<PackedRow> rows(List<PackedPayment> found, String network, String column, String value) {
        return found.stream()
                .map(PackedPayment::selected)
                .filter(row ->
                        row.text("network").equals(network) && row.text(column).equals(value))
                .toList();
    }
}
