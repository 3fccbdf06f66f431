package dev.rensa.wallet.store.packed;

import static dev.rensa.wallet.store.packed.PackedPayment.fingerprint;
import static dev.rensa.wallet.store.packed.PaymentKind.TRANSFER;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the packed payments that the writer and the tracker ask for. All are final and on the current chain. */
public final class PackedTransfers {
    private final Sql sql;
    private final Dialect dialect;
    private final Segments segments;

    public PackedTransfers(Sql sql, Dialect dialect) {
        this.sql = sql;
        this.dialect = dialect;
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

    public List<PackedRow> byKeys(String network, Set<RequestKey> keys) throws SQLException {
        List<List<Long>> pairs = keys.stream()
                .map(each -> List.of(
                        fingerprint(each.key()), fingerprint(each.wallet().value())))
                .distinct()
                .toList();
        List<Segments.Entry> entries = new ArrayList<>();
        // Only the index of keys has the sum, so no planner reads all transfers of a wallet.
        if (dialect == Dialect.POSTGRESQL) {
            for (List<List<Long>> chunk : Sql.chunks(pairs)) {
                entries.addAll(segments.entries(
                        TRANSFER,
                        "request_key IS NOT NULL AND (request_key, wallet + 0) IN (VALUES (?, ?)"
                                + ", (?, ?)".repeat(chunk.size() - 1) + ")",
                        chunk));
            }
        } else {
            for (List<Long> pair : pairs) {
                entries.addAll(segments.entries(TRANSFER, "request_key IN (?) AND wallet + 0 = ?", pair));
            }
        }
        return rows(segments.load(TRANSFER, entries), network, "network", network).stream()
                .filter(row ->
                        keys.contains(new RequestKey(new WalletId(row.text("wallet_id")), row.text("idempotency_key"))))
                .toList();
    }

    /** The transfer with the highest nonce below one. */
    public Optional<PackedRow> last(String network, String sender, long belowNonce) throws SQLException {
        String condition = "account = ? AND network + 0 = ? AND nonce < ? ORDER BY nonce DESC LIMIT 1";
        List<PackedPayment> found =
                segments.select(TRANSFER, condition, fingerprint(sender), fingerprint(network), belowNonce);
        return rows(found, network, "sender", sender).stream().findFirst();
    }

    /** The transfer with the highest nonce of each of at most {@link Sql#MAX_LIST} senders. */
    public List<PackedRow> lastOfEach(String network, List<String> senders) throws SQLException {
        String condition = "id IN (SELECT (SELECT id FROM packed_transfer WHERE account = wanted.column1"
                + " AND network + 0 = ? ORDER BY nonce DESC LIMIT 1) FROM (VALUES (?)"
                + ", (?)".repeat(senders.size() - 1) + ") AS wanted)";
        List<Long> accounts = senders.stream().map(PackedPayment::fingerprint).toList();
        return segments.select(TRANSFER, condition, fingerprint(network), accounts).stream()
                .map(PackedPayment::row)
                .filter(row -> row.text("network").equals(network) && senders.contains(row.text("sender")))
                .toList();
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
