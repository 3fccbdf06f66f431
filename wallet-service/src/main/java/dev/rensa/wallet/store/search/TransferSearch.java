package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One search for transfers. Their ids are in the order of their acceptance, so a period is a range of ids. */
public final class TransferSearch {

    private static final String PRIMARY_KEY = "sqlite_autoindex_transfer_1";
    private static final String OPEN = "state IN ('requested', 'reserved', 'signed', 'submitted', 'mined')";
    private static final String UNPAID = "state IN ('failed', 'replaced', 'expired')";
    private static final String OPERATION =
            "EXISTS (SELECT 1 FROM transfer_operation AS own WHERE own.transfer_id = transfer.id AND own.";

    /**
     * An index, and the conditions that select its rows.
     *
     * @param id the column of the transfer's id in it
     */
    private record Source(String from, String id, Conditions where) {}

    private final IndexReader reader;
    private final PaymentFilter filter;
    private final @Nullable String idempotencyKey;
    private final boolean withPayouts;

    public TransferSearch(
            IndexReader reader, PaymentFilter filter, @Nullable String idempotencyKey, boolean withPayouts) {
        this.reader = reader;
        this.filter = filter;
        this.idempotencyKey = idempotencyKey;
        this.withPayouts = withPayouts;
    }

    /** The highest ids below one, highest first. */
    public List<String> ids(String below, int limit) throws SQLException {
        String first = TransferId.lowestAt(filter.period().fromMillis()).value();
        String end = Collections.min(List.of(
                below, TransferId.lowestAt(filter.period().untilMillis()).value()));
        NavigableSet<String> ids = new TreeSet<>(Comparator.reverseOrder());
        for (Source source : sources()) {
            String id = source.id();
            ids.addAll(reader.query(
                    "SELECT DISTINCT " + id + " FROM " + source.from(),
                    withFilters(source.where().and(id + " >= ? AND " + id + " < ?", first, end)),
                    " ORDER BY " + id + " DESC LIMIT " + limit,
                    row -> row.getString(1)));
        }
        return ids.stream().limit(limit).toList();
    }

    private List<Source> sources() throws SQLException {
        List<Source> selective = selective();
        List<String> wallets = filter.wallets();
        if (wallets.isEmpty()) {
            return selective.isEmpty() ? List.of(transfers(PRIMARY_KEY, new Conditions())) : selective;
        }
        if (!selective.isEmpty()
                && (idempotencyKey != null
                        || !reader.hasFew(
                                reader.through("transfer", "transfer_by_wallet"),
                                new Conditions()
                                        .and("network = ?", filter.network().toHex())
                                        .among("wallet_id", wallets)))) {
            return selective;
        }
        return wallets.stream()
                .map(wallet -> transfers("transfer_by_wallet", new Conditions().and("wallet_id = ?", wallet)))
                .toList();
    }

    /** The indexes of the most selective filter; none if no filter has one. */
    private List<Source> selective() {
        String memo = filter.memo();
        String state = filter.state();
        PublicKey other = filter.counterparty();
        AssetId asset = filter.assets().asset();
        if (idempotencyKey != null) {
            return byKey(idempotencyKey);
        }
        if (memo != null) {
            return both(
                    transfers("transfer_by_memo", new Conditions().and("memo <> '' AND memo = ?", memo)),
                    operations("operation_by_memo", new Conditions().and("op.memo <> '' AND op.memo = ?", memo)));
        }
        if (isForLost()) {
            return List.of(
                    transfers("transfer_open", new Conditions().and(OPEN)),
                    transfers("transfer_unpaid", new Conditions().and(UNPAID)));
        }
        if (state != null && TransferState.ofCode(state) != TransferState.FINAL) {
            return List.of(
                    TransferState.ofCode(state).isOpen()
                            ? transfers("transfer_open", new Conditions().and(OPEN))
                            : transfers("transfer_unpaid", new Conditions().and(UNPAID)));
        }
        if (other != null) {
            return both(
                    transfers("transfer_by_recipient", IndexReader.startsAs("recipient", other)),
                    operations("operation_by_counterparty", IndexReader.startsAs("op.counterparty", other)));
        }
        return asset == null
                ? List.of()
                : List.of(operations("operation_by_asset", IndexReader.startsAs("op.asset", asset)));
    }

    /** The lines of a payout have no key of their own, and a reset of the network moves keys to another column. */
    private List<Source> byKey(String key) {
        String index = filter.wallets().isEmpty() ? "transfer_by_any_key" : "transfer_by_idempotency_key";
        return List.of(
                transfers(index, new Conditions().and("idempotency_key = ?", key)),
                transfers("transfer_by_former_key", new Conditions().and("former_key = ?", key)),
                new Source(
                        reader.through("payout", "payout_by_any_key")
                                + " CROSS JOIN payout_line AS paid CROSS JOIN transfer",
                        "transfer.id",
                        new Conditions()
                                .and("COALESCE(payout.former_key, payout.idempotency_key) = ?", key)
                                .among("payout.wallet_id", filter.wallets())
                                .and("paid.payout_id = payout.id AND transfer.id = paid.transfer_id")));
    }

    private List<Source> both(Source transfers, Source operations) {
        return filter.assets().withAssets() ? List.of(transfers, operations) : List.of(transfers);
    }

    private Source transfers(String index, Conditions where) {
        return new Source(reader.through("transfer", index), "id", where);
    }

    /** SQLite keeps the order of a cross join. */
    private Source operations(String index, Conditions where) {
        return new Source(
                reader.through("transfer_operation AS op", index) + " CROSS JOIN transfer",
                "op.transfer_id",
                where.and("transfer.id = op.transfer_id"));
    }

    private boolean isForLost() {
        return LostTransfer.FILTER.equals(filter.state());
    }

    private Conditions withFilters(Conditions where) {
        where.and("transfer.network = ?", filter.network().toHex()).among("transfer.wallet_id", filter.wallets());
        if (isForLost()) {
            where.and("(reason_code = ? OR (" + OPEN + " AND " + LostRows.WAS_FINAL + "))", LostTransfer.REASON);
        } else {
            where.ifGiven("state = ?", filter.state());
        }
        AssetChoice assets = filter.assets();
        AssetId asset = assets.asset();
        PublicKey other = filter.counterparty();
        if (!assets.withAssets()) {
            where.and("operations IS NULL");
        } else if (asset != null) {
            where.and(OPERATION + "asset = ?)", asset.toHex());
        }
        either(where, "transfer.memo", "memo", filter.memo());
        either(where, "recipient", "counterparty", other == null ? null : other.toHex());
        return withPayouts
                ? where
                : where.and("NOT EXISTS (SELECT 1 FROM payout_line WHERE payout_line.transfer_id = transfer.id)");
    }

    /**
     * A column of the transfer, or of one of its operations, must have a value. PostgreSQL could evaluate EXISTS after
     * OR by reading all operations, but not a subquery with a limit.
     */
    private void either(Conditions where, String column, String ofOperation, @Nullable String value) {
        if (value == null || !filter.assets().withAssets()) {
            where.ifGiven(column + " = ?", value);
        } else {
            where.and(
                    "(" + column
                            + " = ? OR (SELECT 1 FROM transfer_operation AS own WHERE own.transfer_id = transfer.id"
                            + " AND own." + ofOperation + " = ? LIMIT 1) = 1)",
                    value,
                    value);
        }
    }
}
