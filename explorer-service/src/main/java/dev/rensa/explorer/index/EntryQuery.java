package dev.rensa.explorer.index;

import dev.rensa.explorer.store.ExplorerDatabase;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds an account's transactions. Each way of taking part is read from an index of its own, so a page costs as much in
 * a long history as in a short one. For one query.
 */
final class EntryQuery {

    /** The memo of a coin transfer with a single signature, as the schema's index writes it. */
    static final String MEMO = "substr(raw, 104, abs(length(raw) - 167))";

    static final String HAS_MEMO = "length(raw) > 167";

    private static final String SENDER = "substr(raw, 6, 8) = ? AND substr(raw, 6, 32) = ?";
    private static final String RECIPIENT = "substr(raw, 46, 8) = ? AND substr(raw, 46, 32) = ?";

    /** Without the first eight bytes, so that the database cannot prefer the indexes of keys. */
    private static final String WHOLE_SENDER = "substr(raw, 6, 32) = ?";

    private static final String WHOLE_RECIPIENT = "substr(raw, 46, 32) = ?";

    private static final String HAS_HOLD =
            "EXISTS (SELECT 1 FROM hold_transaction h WHERE h.place = asset_party.place)";

    private final String isCoin;
    private final String isJointCoin;

    /** Each version of a coin transfer has its own index of pairs. SQLite would prefer that of recipients. */
    private final List<String> pairIndexes;

    private final PublicKey key;
    private final EntryFilter filter;
    private final List<Source> sources = new ArrayList<>();

    /** Selects the operations whose memos may be the wanted one with marks. */
    private @Nullable Source marked;

    private record Source(String from, List<?> parameters) {}

    EntryQuery(Dialect dialect, PublicKey key, EntryFilter filter) {
        this.isCoin = ExplorerDatabase.isCoin(dialect);
        String isFirstJoint = ExplorerDatabase.isJointCoin(dialect);
        String isRevised = ExplorerDatabase.isRevisedCoin(dialect);
        this.isJointCoin = "(" + isFirstJoint + " OR " + isRevised + ")";
        this.pairIndexes = List.of(
                dialect.through("transfer", "transfer_by_pair") + " WHERE " + isCoin,
                dialect.through("transfer", "transfer_by_joint_pair") + " WHERE " + isFirstJoint,
                dialect.through("transfer", "transfer_by_revised_pair") + " WHERE " + isRevised);
        this.key = key;
        this.filter = filter;
    }

    /** Newest first, before a place. */
    List<IndexedTransaction> newest(Sql sql, long before, int limit) throws SQLException {
        addSources("");
        return read(sql, -1, before, "DESC", limit);
    }

    /** The newest transaction that the account has sent, if any. */
    List<IndexedTransaction> newestSent(Sql sql) throws SQLException {
        sources.add(new Source("transfer WHERE " + SENDER, side(key)));
        return read(sql, -1, Long.MAX_VALUE, "DESC", 1);
    }

    /** Newest first, before a place, without operations that change neither a lot nor a hold of the account. */
    List<IndexedTransaction> newestChanges(Sql sql, long before, int limit) throws SQLException {
        addChanges();
        return read(sql, -1, before, "DESC", limit);
    }

    /** The same oldest first, after a place. */
    List<IndexedTransaction> oldestChanges(Sql sql, long after, int limit) throws SQLException {
        addChanges();
        return read(sql, after, Long.MAX_VALUE, "ASC", limit);
    }

    /** Those with operations on holds, newest first, before a place. */
    List<IndexedTransaction> newestHolds(Sql sql, long before, int limit) throws SQLException {
        if (filter.coins()) {
            addOperations("", AssetIndexWriter.COINS_MOVED, null, null);
            addOperations("", AssetIndexWriter.COINS_NAMED, null, null);
        }
        if (filter.assets()) {
            addOperations(" AND " + HAS_HOLD, filter.symbol(), null, null);
        }
        return read(sql, -1, before, "DESC", limit);
    }

    /** A whole take changes only what the payer has on hold, so its row says that nothing moves. */
    private void addChanges() {
        addSources(" AND (moves = 1 OR " + HAS_HOLD + ")");
        if (filter.coins()) {
            addOperations("", AssetIndexWriter.COINS_NAMED, filter.memo(), filter.counterparty());
        }
    }

    private List<IndexedTransaction> read(Sql sql, long after, long before, String order, int limit)
            throws SQLException {
        long from = Math.max(after + 1, Place.of(filter.fromHeight(), 0));
        long below = Math.min(before, Place.of(filter.toHeight() + 1, 0));
        String ordered = " ORDER BY place " + order + " LIMIT ?";
        if (marked != null) {
            addMarked(sql, marked, List.of(from, below), order, limit);
        }
        String places = sources.stream()
                .map(it -> "SELECT * FROM (SELECT DISTINCT place FROM " + it.from() + " AND place >= ? AND place < ?"
                        + ordered + ") AS part")
                .collect(Collectors.joining(" UNION "));
        return sql.query(
                ChainQueries.TRANSACTIONS + "WHERE t.place IN (SELECT place FROM (" + places + ") AS places" + ordered
                        + ") ORDER BY t.place " + order,
                Rows::transaction,
                sources.stream()
                        .map(it -> List.of(it.parameters(), from, below, limit))
                        .toList(),
                limit);
    }

    private void addSources(String operationCondition) {
        if (filter.coins()) {
            addCoins(filter.memo(), filter.counterparty());
            addOperations("", AssetIndexWriter.COINS_MOVED, filter.memo(), filter.counterparty());
        }
        if (filter.assets()) {
            addOperations(operationCondition, filter.symbol(), filter.memo(), filter.counterparty());
        }
    }

    private void addCoins(@Nullable String memo, @Nullable PublicKey other) {
        if (memo != null) {
            String either = "(" + WHOLE_SENDER + " OR " + WHOLE_RECIPIENT + ")";
            String both = "(" + WHOLE_SENDER + " AND " + WHOLE_RECIPIENT + ")";
            String parties = other == null ? either : "(" + both + " OR " + both + ")";
            List<byte[]> keys = (other == null ? Stream.of(key, key) : Stream.of(key, other, other, key))
                    .map(PublicKey::toBytes)
                    .toList();
            sources.add(new Source(
                    "transfer WHERE " + isCoin + " AND " + HAS_MEMO + " AND " + MEMO + " = ? AND " + parties,
                    List.of(Rows.utf8(memo), keys)));
            sources.add(new Source(
                    "operation_memo JOIN transfer USING (place) WHERE memo = ? AND " + isJointCoin + " AND " + parties,
                    List.of(Rows.utf8(memo), keys)));
        } else if (other != null) {
            for (String index : pairIndexes) {
                String pair = index + " AND " + SENDER + " AND " + RECIPIENT;
                sources.add(new Source(pair, List.of(side(key), side(other))));
                sources.add(new Source(pair, List.of(side(other), side(key))));
            }
        } else {
            // All versions have the sender at the same offset, and the sender pays the fee.
            sources.add(new Source("transfer WHERE " + SENDER, side(key)));
            sources.add(
                    new Source("transfer WHERE (" + isCoin + " OR " + isJointCoin + ") AND " + RECIPIENT, side(key)));
        }
    }

    private void addOperations(
            String condition, @Nullable String symbol, @Nullable String memo, @Nullable PublicKey other) {
        StringBuilder from = new StringBuilder("asset_party WHERE account = ?").append(condition);
        List<Object> parameters = new ArrayList<>(List.of(key.toBytes()));
        if (symbol != null) {
            // The expression keeps the database from preferring the index of symbols, which selects less.
            from.append(memo == null && other == null ? " AND symbol = ?" : " AND symbol || '' = ?");
            parameters.add(symbol);
        }
        if (other != null) {
            from.append(" AND other = ?");
            parameters.add(other.toBytes());
        }
        if (memo != null) {
            from.append(" AND length(memo) > 0");
            marked = withMarks(new Source(from.toString(), List.copyOf(parameters)), memo);
            from.append(" AND memo = ?");
            parameters.add(Rows.utf8(memo));
        }
        sources.add(new Source(from.toString(), parameters));
    }

    /** The marks follow the order number: a shop, the number of a part, or 32 digits at the end of a refund's memo. */
    private static Source withMarks(Source operations, String memo) {
        String range = "(memo >= ? AND memo < ?)";
        String order = memo.split(" ", 2)[0];
        List<byte[]> withShop = List.of(Rows.utf8(order + " shop:"), Rows.utf8(order + " shop;"));
        return order.equals(memo)
                ? new Source(
                        operations.from() + " AND " + range + " AND (" + range + " OR " + range
                                + " OR substr(memo, length(memo) - 32, 1) = ?)",
                        List.of(
                                operations.parameters(),
                                followedBySpace(order),
                                withShop,
                                followedBySpace(order + " part"),
                                Rows.utf8(" ")))
                : new Source(operations.from() + " AND " + range, List.of(operations.parameters(), withShop));
    }

    private static List<byte[]> followedBySpace(String text) {
        return List.of(Rows.utf8(text + " "), Rows.utf8(text + "!"));
    }

    /** Adds the transactions whose pages show the wanted memo. Only an operation's kind tells whether it has marks. */
    private void addMarked(Sql sql, Source candidates, List<Long> places, String order, int limit) throws SQLException {
        Map<Long, Set<String>> memos = new LinkedHashMap<>();
        // The sum keeps the database from preferring the index of places.
        sql.forEach(
                "SELECT place, memo FROM " + candidates.from()
                        + " AND place + 0 >= ? AND place + 0 < ? ORDER BY place + 0 " + order,
                row -> memos.computeIfAbsent(row.getLong(1), _ -> new HashSet<>())
                        .add(new String(row.getBytes(2), StandardCharsets.UTF_8)),
                candidates.parameters(),
                places);
        List<Long> found = new ArrayList<>();
        for (List<Long> some : Sql.chunks(List.copyOf(memos.keySet()))) {
            if (found.size() < limit) {
                sql.forEach(
                        "SELECT place, raw FROM transfer WHERE place IN " + Sql.placeholders(some.size()),
                        row -> {
                            if (shows(
                                    Transaction.decode(row.getBytes(2)),
                                    memos.getOrDefault(row.getLong(1), Set.of()))) {
                                found.add(row.getLong(1));
                            }
                        },
                        some);
            }
        }
        for (List<Long> some : Sql.chunks(found)) {
            sources.add(new Source("transfer WHERE place IN " + Sql.placeholders(some.size()), some));
        }
    }

    private boolean shows(Transaction transaction, Set<String> ownMemos) {
        return transaction instanceof AssetTransaction it
                && it.operations().stream()
                        .anyMatch(each -> ownMemos.contains(each.memo())
                                && OperationLabel.of(each).memo().equals(filter.memo()));
    }

    private static List<byte[]> side(PublicKey account) {
        return List.of(Rows.prefix(account), account.toBytes());
    }
}
