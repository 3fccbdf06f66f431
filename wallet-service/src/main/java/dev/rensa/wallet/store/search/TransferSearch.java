package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.SearchTerm;
import dev.rensa.wallet.store.record.TransferFlag;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One search for transfers. Their ids are in the order of their acceptance, so a period is a range of ids. */
public final class TransferSearch {

    private static final int ID_DIGITS = 32;
    private static final TransferId LOWEST = TransferId.lowestAt(0);
    private static final String PRIMARY_KEY = "sqlite_autoindex_sent_1";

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

    /**
     * Returns the latest transfers before one, the latest first.
     *
     * @param delayed adds the delayed transfers of these blocks, whenever they were accepted
     */
    public List<Transfer> page(@Nullable TransferId before, PaymentLists.@Nullable Heights delayed, int limit)
            throws SQLException {
        TransferId first = TransferId.lowestAt(filter.period().fromMillis());
        TransferId until = TransferId.lowestAt(filter.period().untilMillis());
        TransferId cursor = before == null ? TransferId.lowestAt(Long.MAX_VALUE) : before;
        NavigableSet<Transfer> page =
                new TreeSet<>(Comparator.comparing(Transfer::id).reversed());
        NavigableSet<TransferId> ids = new TreeSet<>(Comparator.reverseOrder());
        for (Source source : sources()) {
            ids.addAll(ids(source, filter, first, Collections.min(List.of(cursor, until)), limit));
        }
        if (delayed != null) {
            // The expression keeps PostgreSQL from reading all transfers in the order of their ids.
            Source inBlocks = new Source(reader.through("sent", "sent_delayed"), "substr(id, 1)", new Conditions());
            for (Source source : byName().orElse(List.of(inBlocks))) {
                ids.addAll(ids(delayedIn(source, delayed), filter, LOWEST, cursor, limit));
            }
        }
        page.addAll(read(ids.stream().limit(limit).toList()));

        Optional<MarkedMemos> marked = MarkedMemos.of(filter);
        if (marked.isPresent()) {
            NavigableSet<TransferId> candidates = new TreeSet<>(Comparator.reverseOrder());
            for (Source source : markedSources(marked.get())) {
                candidates.addAll(ids(source, filter.withoutMemo(), first, Collections.min(List.of(cursor, until)), 0));
            }
            if (delayed != null) {
                for (Source source : markedSources(marked.get())) {
                    candidates.addAll(ids(delayedIn(source, delayed), filter.withoutMemo(), LOWEST, cursor, 0));
                }
            }
            page.addAll(showing(marked.get(), List.copyOf(candidates), limit));
        }
        return page.stream().limit(limit).toList();
    }

    /** The highest ids in a range. The limit 0 returns all, in no particular order. */
    private List<TransferId> ids(Source source, PaymentFilter wanted, TransferId first, TransferId end, int limit)
            throws SQLException {
        String id = source.id();
        Conditions where =
                source.where().and(id + " >= ? AND " + id + " < ?", TransferRows.key(first), bound(end.value()));
        return reader.query(
                "SELECT " + id + " FROM " + source.from(),
                withFilters(where, wanted),
                limit == 0 ? "" : " ORDER BY " + id + " DESC LIMIT " + limit,
                row -> TransferRows.id(row.getBytes(1)));
    }

    private List<Transfer> read(List<TransferId> ids) throws SQLException {
        return reader.rows(TransferRows.SELECT + " WHERE id", List.of(), TransferRows.keys(ids), TransferRows::read);
    }

    /**
     * The condition of the index {@code sent_delayed}: the transfer was found in an earlier block after a restore, or has
     * changed over an hour after its acceptance. An id begins with the time of the acceptance. With CASE, PostgreSQL expects few rows.
     */
    public static String isDelayedSql(Dialect dialect) {
        String isAnHourOlder = dialect == Dialect.SQLITE
                ? "hex(sent.id) < printf('%012X', max(updated_at - 3600000, 0))"
                : "sent.id < substr(int8send(GREATEST(updated_at - 3600000, 0)), 3)";
        return "height IS NOT NULL AND CASE WHEN " + TransferFlag.WAS_RECOGNISED.isSetSql() + " OR " + isAnHourOlder
                + " THEN 1 ELSE 0 END = 1";
    }

    private Source delayedIn(Source source, PaymentLists.Heights heights) {
        Conditions where = source.where()
                .and(isDelayedSql(reader.dialect()))
                .and("height >= ? AND height < ?", heights.first(), heights.end());
        return new Source(source.from(), source.id(), where);
    }

    private List<Source> markedSources(MarkedMemos memos) {
        return byName().orElseGet(() -> List.of(
                new Source(
                        reader.through("sent", memos.index("sent")), "substr(id, 1)", memos.ofColumn(reader.dialect())),
                terms(memos.ofTerms())));
    }

    /** Takes the candidates in the order of the list. There can be more results than the limit. */
    private List<Transfer> showing(MarkedMemos memos, List<TransferId> candidates, int limit) throws SQLException {
        List<Transfer> found = new ArrayList<>();
        for (List<TransferId> ids : Sql.chunks(candidates)) {
            if (found.size() < limit) {
                read(ids).stream().filter(memos::isShownBy).forEach(found::add);
            }
        }
        return found;
    }

    /** Bytes that have the same ids below them as a cursor has. The API accepts any number of digits and hyphens. */
    private static byte[] bound(String cursor) {
        String digits = cursor.split("-", 2)[0];
        byte[] id = HexFormat.of().parseHex(digits + "0".repeat(ID_DIGITS), 0, ID_DIGITS);
        return digits.length() >= ID_DIGITS && cursor.length() > ID_DIGITS ? Arrays.copyOf(id, id.length + 1) : id;
    }

    private List<Source> sources() throws SQLException {
        List<Source> selective = selective();
        List<String> wallets = filter.wallets();
        if (wallets.isEmpty()) {
            return selective.isEmpty() ? List.of(transfers(PRIMARY_KEY, new Conditions())) : selective;
        }
        if (!selective.isEmpty()
                && (byName().isPresent()
                        || !reader.hasFew(
                                reader.through("sent", "sent_by_wallet"),
                                new Conditions()
                                        .and(NetworkNumbers.MATCHES, filter.network())
                                        .among("wallet_id", wallets)))) {
            return selective;
        }
        return wallets.stream()
                .map(wallet -> transfers("sent_by_wallet", new Conditions().and("wallet_id = ?", wallet)))
                .toList();
    }

    /** The indexes of the most selective filter; none if no filter has one. */
    private List<Source> selective() {
        String memo = filter.memo();
        String state = filter.state();
        PublicKey other = filter.counterparty();
        AssetId asset = filter.assets().asset();
        Optional<List<Source>> named = byName();
        if (named.isPresent()) {
            return named.get();
        }
        if (memo != null) {
            return byTerm(SearchTerm.MEMO, memo);
        }
        if (isForLost()) {
            return List.of(
                    transfers("sent_open", new Conditions().and(TransferRows.OPEN)),
                    transfers("sent_unpaid", new Conditions().and(TransferRows.UNPAID)));
        }
        if (state != null && !state.equals(TransferState.FINAL.code())) {
            boolean isOpen = state.equals(PaymentFilter.OPEN)
                    || (!state.equals(PaymentFilter.UNPAID)
                            && TransferState.ofCode(state).isOpen());
            return List.of(
                    isOpen
                            ? transfers("sent_open", new Conditions().and(TransferRows.OPEN))
                            : transfers("sent_unpaid", new Conditions().and(TransferRows.UNPAID)));
        }
        if (other != null) {
            return byTerm(SearchTerm.COUNTERPARTY, other);
        }
        return asset == null ? List.of() : byTerm(SearchTerm.ASSET, asset);
    }

    /** The indexes of the key, of the search or of the reference, if one of them is given. */
    private Optional<List<Source>> byName() {
        PaymentFilter.Search search = filter.search();
        if (idempotencyKey != null) {
            return Optional.of(byKey(idempotencyKey));
        }
        if (search == null) {
            return Optional.ofNullable(filter.reference()).map(reference -> List.of(byReference(reference)));
        }
        List<Source> sources = new ArrayList<>(byKey(search.text()));
        sources.add(byReference(search.text()));
        sources.add(byId(new TransferId(search.text())));
        Optional.ofNullable(search.ofTransaction()).map(this::byId).ifPresent(sources::add);
        return Optional.of(sources);
    }

    private Source byReference(String reference) {
        return transfers("sent_by_reference", new Conditions().and("reference = ?", reference));
    }

    private Source byId(TransferId id) {
        return transfers(PRIMARY_KEY, new Conditions().and("id = ?", TransferRows.key(id)));
    }

    /** The lines of a payout have no key of their own, and a reset of the network moves keys to another column. */
    private List<Source> byKey(String key) {

        return List.of(
                transfers("sent_by_key", new Conditions().and("idempotency_key = ?", key)),
                transfers("sent_by_former_key", new Conditions().and("former_key = ?", key)),
                new Source(
                        reader.through("payout", "payout_by_any_key")
                                + " CROSS JOIN payout_transfer AS paid CROSS JOIN sent",
                        "sent.id",
                        new Conditions()
                                .and("COALESCE(payout.former_key, payout.idempotency_key) = ?", key)
                                // PostgreSQL would otherwise read the lines of all payouts to learn that none has the
                                // key.
                                .and(
                                        "EXISTS (SELECT 1 FROM payout AS p WHERE COALESCE(p.former_key, p.idempotency_key) = ?)",
                                        key)
                                .among("payout.wallet_id", filter.wallets())
                                .and("paid.payout_id = payout.id AND sent.id = paid.transfer_id")));
    }

    /** SQLite keeps the order of a cross join. */
    private Source terms(Conditions where) {
        return new Source("sent_term CROSS JOIN " + reader.through("sent", PRIMARY_KEY), "payment", where);
    }

    private List<Source> byTerm(SearchTerm term, Object value) {
        Source rows = transfers("sent_by_" + term.column(), IndexReader.indexed(term, value));
        Source further = terms(new Conditions().and("term = ? AND id = payment", term.of(value)));
        return filter.assets().withAssets() ? List.of(rows, further) : List.of(rows);
    }

    private Source transfers(String index, Conditions where) {
        return new Source(reader.through("sent", index), "id", where);
    }

    private boolean isForLost() {
        return LostTransfer.FILTER.equals(filter.state());
    }

    private Conditions withFilters(Conditions where, PaymentFilter wanted) {
        IndexReader.matching(where, "sent", wanted).ifGiven("sent.reference = ?", wanted.reference());
        if (!wanted.assets().withAssets()) {
            where.and("(sent.asset IS NULL OR " + TransferFlag.SPENDS_COINS.isSetSql() + ")");
        }
        if (isForLost()) {
            where.and(
                    "(reason_code = ? OR (" + TransferRows.OPEN + " AND " + LostRows.WAS_FINAL + "))",
                    LostTransfer.REASON);
        } else if (PaymentFilter.OPEN.equals(filter.state())) {
            where.and(TransferRows.OPEN);
        } else if (PaymentFilter.UNPAID.equals(filter.state())) {
            where.and(TransferRows.UNPAID);
        } else {
            where.ifGiven("state = ?", filter.state());
        }
        return withPayouts
                ? where
                : where.and("NOT EXISTS (SELECT 1 FROM payout_transfer AS own WHERE own.transfer_id = sent.id)");
    }
}
