package dev.rensa.explorer.index;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Keeps the tables of assets equal to the indexed blocks, within one write of the index. */
final class AssetIndexWriter {

    private static final List<String> TABLES = List.of(
            "asset_cursor",
            "asset_party",
            "asset_transaction",
            "operation_memo",
            "holding",
            "lot_history",
            "lot",
            "asset");

    private final Sql sql;
    private final LotWriter lots;
    private final Map<AssetId, Optional<String>> symbols = new HashMap<>();

    private record Party(PublicKey account, String symbol, long place, PublicKey other, String memo, boolean moves) {

        static final Comparator<Party> ORDER = Comparator.comparing(Party::account)
                .thenComparing(Party::symbol)
                .thenComparingLong(Party::place)
                .thenComparing(Party::other)
                .thenComparing(Party::memo)
                .thenComparing(Party::moves);
    }

    private record Named(String name, long place) {

        static final Comparator<Named> ORDER = Comparator.comparing(Named::name).thenComparingLong(Named::place);
    }

    /** What one block adds. The changes of lots are grouped by symbol. */
    private record BlockRows(
            Map<String, Map<LotKey, Long>> changes, Set<Party> parties, Set<Named> assets, Set<Named> memos) {}

    AssetIndexWriter(Sql sql) {
        this.sql = sql;
        this.lots = new LotWriter(sql);
    }

    /** Empties the tables, and enters what the genesis has. */
    void begin(Genesis genesis, BlockHeader block0) throws SQLException {
        clear();
        for (HashedEntry entry : genesis.assetEntries()) {
            if (entry instanceof AssetState asset) {
                define(asset.definition(), 0);
            }
        }
        addLots(0, genesis.assetEntries());
        endAt(block0);
    }

    /** Empties the tables, and enters a checkpoint's block. {@link #addLots} and {@link #endAt} must follow. */
    void beginAt(Block first, List<AssetDefinition> definitions) throws SQLException {
        clear();
        for (AssetDefinition definition : definitions) {
            define(definition, IndexedAsset.UNKNOWN_HEIGHT);
        }
        write(rowsOf(first.height(), first.transactions()), Sql::insert);
    }

    private void clear() throws SQLException {
        // TRUNCATE could deadlock with a reader that has locked the other tables first.
        for (String table : TABLES) {
            sql.execute("DELETE FROM " + table);
        }
    }

    /** Enters the lots among some entries of the first state. */
    void addLots(long height, List<? extends StateEntry> entries) throws SQLException {
        Map<String, Map<LotKey, Long>> held = new HashMap<>();
        for (StateEntry entry : entries) {
            if (entry instanceof Lot(LotKey lot, long amount)) {
                symbolOf(lot.asset())
                        .ifPresent(symbol -> held.computeIfAbsent(symbol, _ -> new HashMap<>())
                                .put(lot, amount));
            }
        }
        for (Map.Entry<String, Map<LotKey, Long>> asset : held.entrySet()) {
            lots.add(asset.getKey(), height, asset.getValue());
        }
    }

    /**
     * Empties the tables if they do not end at the index's tip. A version without assets has then begun the index again,
     * and it cannot have stored a block of rules 2.
     */
    void align(IndexCursor index) throws SQLException {
        if (sql.number(
                        "SELECT COUNT(*) FROM asset_cursor WHERE hash <> ?",
                        index.hash().toBytes())
                > 0) {
            begin(index.genesis(), index.genesis().block0().header());
        }
    }

    void append(List<Block> blocks) throws SQLException {
        for (Block block : blocks) {
            if (hasAssets(block.header())) {
                add(block.height(), block.transactions());
            }
        }
        endAt(blocks.getLast().header());
    }

    /** Takes back the blocks above a height, which must still be stored. They were final, so a ledger was restored. */
    void undo(long keepHeight) throws SQLException {
        if (sql.update("DELETE FROM asset_cursor") == 0) {
            return;
        }
        lots.revive(sql.number("SELECT timestamp_millis FROM block WHERE height = ?", keepHeight));
        sql.forEach(
                "SELECT height FROM block WHERE height > ? AND transaction_count > 0 ORDER BY height DESC",
                row -> remove(row.getLong(1)),
                keepHeight);
        sql.update("DELETE FROM asset WHERE height > ?", keepHeight);
        symbols.clear();
    }

    private static boolean hasAssets(BlockHeader header) {
        return header.version() >= RulesVersion.ASSETS;
    }

    void endAt(BlockHeader header) throws SQLException {
        if (hasAssets(header)) {
            lots.expire(header.timestampMillis());
            sql.update(
                    "INSERT INTO asset_cursor (id, hash) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET hash = excluded.hash",
                    header.hash().toBytes());
        }
    }

    private void add(long height, List<Transaction> transactions) throws SQLException {
        for (Transaction transaction : transactions) {
            for (AssetOperation operation : operationsOf(transaction)) {
                if (operation instanceof AssetOperation.Define define) {
                    define(define.definition(), height);
                }
            }
        }
        BlockRows rows = rowsOf(height, transactions);
        for (Map.Entry<String, Map<LotKey, Long>> asset : rows.changes().entrySet()) {
            lots.add(asset.getKey(), height, asset.getValue());
        }
        write(rows, Sql::insert);
    }

    private void remove(long height) throws SQLException {
        for (var asset : deleteRows(height).changes().entrySet()) {
            lots.remove(asset.getKey(), height, asset.getValue());
        }
    }

    /** Deletes what only an old block needs. Its transactions must still be stored. */
    void forget(long height) throws SQLException {
        for (var asset : deleteRows(height).changes().entrySet()) {
            lots.forgetBefore(asset.getKey(), height, asset.getValue().keySet());
        }
    }

    private BlockRows deleteRows(long height) throws SQLException {
        BlockRows rows = rowsOf(
                height,
                sql.query(
                        "SELECT raw FROM transfer WHERE place >= ? AND place < ? ORDER BY place",
                        row -> Transaction.decode(row.getBytes(1)),
                        Place.of(height, 0),
                        Place.of(height + 1, 0)));
        write(rows, (table, columns) -> "DELETE FROM " + table + " WHERE " + columns.replace(",", " = ? AND") + " = ?");
        return rows;
    }

    private BlockRows rowsOf(long height, List<Transaction> transactions) throws SQLException {
        // The sets are sorted, because a sender can choose memos whose hash codes collide.
        BlockRows rows = new BlockRows(
                new HashMap<>(), new TreeSet<>(Party.ORDER), new TreeSet<>(Named.ORDER), new TreeSet<>(Named.ORDER));
        for (int position = 0; position < transactions.size(); position++) {
            PublicKey sender = transactions.get(position).sender();
            long place = Place.of(height, position);
            // The schema's index finds a coin transfer's memo by the length of a single signature.
            if (transactions.get(position) instanceof CoinTransaction coins
                    && coins.joint().isPresent()
                    && !coins.memo().isEmpty()) {
                rows.memos().add(new Named(coins.memo(), place));
            }
            for (AssetOperation operation : operationsOf(transactions.get(position))) {
                symbolOf(operation.asset()).ifPresent(symbol -> {
                    LotChange.of(operation, sender)
                            .forEach(it -> rows.changes()
                                    .computeIfAbsent(symbol, _ -> new HashMap<>())
                                    .merge(it.lot(), it.change(), Long::sum));
                    rows.parties().addAll(parties(operation, sender, symbol, place));
                    rows.assets().add(new Named(symbol, place));
                });
                if (!operation.memo().isEmpty()) {
                    rows.memos().add(new Named(operation.memo(), place));
                }
            }
        }
        return rows;
    }

    private static List<AssetOperation> operationsOf(Transaction transaction) {
        return transaction instanceof AssetTransaction it ? it.operations() : List.of();
    }

    /** Runs a statement for each row. The function makes the statement from a table and its columns. */
    private void write(BlockRows rows, BinaryOperator<String> statement) throws SQLException {
        sql.batch(
                statement.apply("asset_party", "account, symbol, place, other, memo, moves"),
                rows.parties(),
                it -> Sql.values(
                        it.account().toBytes(),
                        it.symbol(),
                        it.place(),
                        it.other().toBytes(),
                        Rows.utf8(it.memo()),
                        it.moves() ? 1 : 0));
        sql.batch(
                statement.apply("asset_transaction", "symbol, place"),
                rows.assets(),
                it -> Sql.values(it.name(), it.place()));
        sql.batch(
                statement.apply("operation_memo", "memo, place"),
                rows.memos(),
                it -> Sql.values(Rows.utf8(it.name()), it.place()));
    }

    private static List<Party> parties(AssetOperation operation, PublicKey sender, String symbol, long place) {
        List<PublicKey> accounts = Stream.of(
                        Optional.of(sender),
                        OperationView.holderOf(operation),
                        OperationView.recipientOf(operation),
                        OperationView.shopOf(operation))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        List<PublicKey> holders =
                LotChange.of(operation, sender).stream().map(LotChange::holder).toList();
        return accounts.stream()
                .flatMap(account -> accounts.stream()
                        .filter(other -> accounts.size() == 1 || !other.equals(account))
                        .map(other ->
                                new Party(account, symbol, place, other, operation.memo(), holders.contains(account))))
                .toList();
    }

    /** The explorer does not validate blocks. A symbol that a node defines twice must not stop the index. */
    private void define(AssetDefinition definition, long height) throws SQLException {
        AssetId id = definition.id();
        symbols.remove(id);
        sql.update(
                "INSERT INTO asset (symbol, id, definition, height, holders, today, today_end_millis)"
                        + " VALUES (?, ?, ?, ?, 0, 0, 0) ON CONFLICT DO NOTHING",
                definition.symbol(),
                id.toBytes(),
                definition.toBytes(),
                height);
    }

    private Optional<String> symbolOf(AssetId id) throws SQLException {
        if (!symbols.containsKey(id)) {
            symbols.put(id, sql.first("SELECT symbol FROM asset WHERE id = ?", row -> row.getString(1), id.toBytes()));
        }
        return symbols.getOrDefault(id, Optional.empty());
    }
}
