package dev.rensa.explorer.index;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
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
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Keeps the tables of assets and holds equal to the indexed blocks, within one write of the index. */
final class AssetIndexWriter {

    /** In place of a symbol in {@code asset_party}: an operation on a hold changes the account's coins. */
    static final String COINS_MOVED = "+";

    /** The hold only names coins, or changes only those on hold. A balance need not read these rows. */
    static final String COINS_NAMED = "-";

    private static final List<String> HOLD_TABLES = List.of("hold_transaction", "open_hold");

    private static final List<String> TABLES = List.of(
            "asset_cursor",
            "hold_transaction",
            "open_hold",
            "asset_party",
            "asset_transaction",
            "operation_memo",
            "holding",
            "lot_history",
            "lot",
            "asset");

    private final Sql sql;
    private final LotWriter lots;
    private final HoldWriter holds;
    private final Map<AssetId, Optional<AssetDefinition>> definitions = new HashMap<>();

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
            Map<String, Map<LotKey, Long>> changes,
            Set<Party> parties,
            Set<Named> assets,
            Set<Named> memos,
            Set<Named> holds,
            List<HoldOperation> holdOperations) {}

    AssetIndexWriter(Sql sql) {
        this.sql = sql;
        this.lots = new LotWriter(sql);
        this.holds = new HoldWriter(sql);
    }

    /** Empties the tables, and enters what the genesis has. */
    void begin(Genesis genesis, BlockHeader block0) throws SQLException {
        clear();
        for (HashedEntry entry : genesis.assetEntries()) {
            if (entry instanceof AssetState asset) {
                define(asset.definition(), 0);
            }
        }
        addState(0, genesis.assetEntries());
        endAt(block0);
    }

    /** Empties the tables, and enters a checkpoint's block. {@link #addState} and {@link #endAt} must follow. */
    void beginAt(Block first, List<AssetDefinition> assets) throws SQLException {
        clear();
        for (AssetDefinition definition : assets) {
            define(definition, IndexedAsset.UNKNOWN_HEIGHT);
        }
        write(rowsOf(first), Sql::insert);
    }

    private void clear() throws SQLException {
        // TRUNCATE could deadlock with a reader that has locked the other tables first.
        for (String table : TABLES) {
            sql.execute("DELETE FROM " + table);
        }
    }

    /** Enters the lots and holds among some entries of the first state. */
    void addState(long height, List<? extends StateEntry> entries) throws SQLException {
        Map<String, Map<LotKey, Long>> held = new HashMap<>();
        for (StateEntry entry : entries) {
            if (entry instanceof Lot(LotKey lot, long amount)) {
                definitionOf(lot.asset())
                        .ifPresent(asset -> held.computeIfAbsent(asset.symbol(), _ -> new HashMap<>())
                                .put(lot, amount));
            }
        }
        for (Map.Entry<String, Map<LotKey, Long>> asset : held.entrySet()) {
            lots.add(asset.getKey(), height, asset.getValue());
        }
        holds.open(entries.stream()
                .filter(OpenHold.class::isInstance)
                .map(it -> ((OpenHold) it).terms())
                .toList());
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

    /** A version without holds leaves their tables filled when it begins the index again, and stops before rules 4. */
    private void forgetHoldsOfFormerIndex(long tipHeight) throws SQLException {
        boolean isBeforeHolds = sql.first(
                        "SELECT header FROM block WHERE height = ?",
                        row -> BlockHeader.decode(row.getBytes(1)),
                        tipHeight)
                .filter(tip -> tip.version() < RulesVersion.HOLDS)
                .isPresent();
        if (isBeforeHolds) {
            for (String table : HOLD_TABLES) {
                sql.execute("DELETE FROM " + table);
            }
        }
    }

    void append(List<Block> blocks) throws SQLException {
        if (blocks.getLast().header().version() >= RulesVersion.HOLDS) {
            forgetHoldsOfFormerIndex(blocks.getFirst().height() - 1);
        }
        for (Block block : blocks) {
            if (hasAssets(block.header())) {
                add(block);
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
        definitions.clear();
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

    private void add(Block block) throws SQLException {
        long height = block.height();
        for (Transaction transaction : block.transactions()) {
            for (AssetOperation operation : operationsOf(transaction)) {
                if (operation instanceof AssetOperation.Define define) {
                    define(define.definition(), height);
                }
            }
        }
        BlockRows rows = rowsOf(block);
        for (Map.Entry<String, Map<LotKey, Long>> asset : rows.changes().entrySet()) {
            lots.add(asset.getKey(), height, asset.getValue());
        }
        holds.add(rows.holdOperations());
        write(rows, Sql::insert);
    }

    private void remove(long height) throws SQLException {
        BlockRows rows = deleteRows(height);
        for (var asset : rows.changes().entrySet()) {
            lots.remove(asset.getKey(), height, asset.getValue());
        }
        holds.remove(rows.holdOperations());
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
                sql.number("SELECT timestamp_millis FROM block WHERE height = ?", height),
                sql.query(
                        "SELECT raw FROM transfer WHERE place >= ? AND place < ? ORDER BY place",
                        row -> Transaction.decode(row.getBytes(1)),
                        Place.of(height, 0),
                        Place.of(height + 1, 0)));
        write(rows, (table, columns) -> "DELETE FROM " + table + " WHERE " + columns.replace(",", " = ? AND") + " = ?");
        return rows;
    }

    private BlockRows rowsOf(Block block) throws SQLException {
        return rowsOf(block.height(), block.header().timestampMillis(), block.transactions());
    }

    private BlockRows rowsOf(long height, long timeMillis, List<Transaction> transactions) throws SQLException {
        // The sets are sorted, because a sender can choose memos whose hash codes collide.
        BlockRows rows = new BlockRows(
                new HashMap<>(),
                new TreeSet<>(Party.ORDER),
                new TreeSet<>(Named.ORDER),
                new TreeSet<>(Named.ORDER),
                new TreeSet<>(Named.ORDER),
                new ArrayList<>());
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
                for (AssetId id : operation.assets()) {
                    definitionOf(id).ifPresent(asset -> addAsset(rows, asset, operation, sender, place, timeMillis));
                }
                if (operation instanceof HoldOperation hold) {
                    addHold(rows, hold, sender, place);
                }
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
        sql.batch(
                statement.apply("hold_transaction", "id, place"),
                rows.holds(),
                it -> Sql.values(HexFormat.of().parseHex(it.name()), it.place()));
    }

    private static void addAsset(
            BlockRows rows,
            AssetDefinition asset,
            AssetOperation operation,
            PublicKey sender,
            long place,
            long timeMillis) {
        AssetId id = asset.id();
        List<LotChange> changes = LotChange.of(operation, sender).stream()
                .filter(it -> it.lot().asset().equals(id))
                .toList();
        // What a late hold returns to an expired lot is left out, so that the lot still says what expired on its day.
        Day today = asset.dayAt(timeMillis);
        changes.stream()
                .filter(it -> !(operation instanceof HoldOperation
                        && it.lot().lastDay().isBefore(today)))
                .forEach(it -> rows.changes()
                        .computeIfAbsent(asset.symbol(), _ -> new HashMap<>())
                        .merge(it.lot(), it.change(), Long::sum));
        List<PublicKey> holders = changes.stream().map(LotChange::holder).toList();
        forEachPair(
                operation,
                sender,
                (account, other) -> rows.parties()
                        .add(new Party(
                                account, asset.symbol(), place, other, operation.memo(), holders.contains(account))));
        rows.assets().add(new Named(asset.symbol(), place));
    }

    private static void addHold(BlockRows rows, HoldOperation hold, PublicKey sender, long place) {
        HoldTerms terms = hold.terms();
        rows.holdOperations().add(hold);
        rows.holds().add(new Named(terms.id().toHex(), place));
        if (terms.held().isCoins() || (terms.hasPrice() && terms.price().isCoins())) {
            forEachPair(hold, sender, (account, other) -> {
                boolean moves = hold.changes().stream()
                        .anyMatch(it -> it.leg().isCoins() && it.account().equals(account));
                rows.parties()
                        .add(new Party(account, moves ? COINS_MOVED : COINS_NAMED, place, other, hold.memo(), moves));
            });
        }
    }

    /** Each account that takes part in an operation with each other one, or with itself if it is alone. */
    private static void forEachPair(
            AssetOperation operation, PublicKey sender, BiConsumer<PublicKey, PublicKey> action) {
        Stream<PublicKey> named = operation instanceof HoldOperation hold
                ? Stream.of(hold.terms().payer(), hold.terms().payee())
                : Stream.of(
                                OperationView.holderOf(operation),
                                OperationView.recipientOf(operation),
                                OperationView.shopOf(operation))
                        .flatMap(Optional::stream);
        List<PublicKey> accounts =
                Stream.concat(Stream.of(sender), named).distinct().toList();
        accounts.forEach(account -> accounts.stream()
                .filter(other -> accounts.size() == 1 || !other.equals(account))
                .forEach(other -> action.accept(account, other)));
    }

    /** The explorer does not validate blocks. A symbol that a node defines twice must not stop the index. */
    private void define(AssetDefinition definition, long height) throws SQLException {
        AssetId id = definition.id();
        definitions.remove(id);
        sql.update(
                "INSERT INTO asset (symbol, id, definition, height, holders, today, today_end_millis)"
                        + " VALUES (?, ?, ?, ?, 0, 0, 0) ON CONFLICT DO NOTHING",
                definition.symbol(),
                id.toBytes(),
                definition.toBytes(),
                height);
    }

    private Optional<AssetDefinition> definitionOf(AssetId id) throws SQLException {
        if (!definitions.containsKey(id)) {
            definitions.put(
                    id,
                    sql.first(
                            "SELECT definition FROM asset WHERE id = ?",
                            row -> AssetDefinition.decode(row.getBytes(1)),
                            id.toBytes()));
        }
        return definitions.getOrDefault(id, Optional.empty());
    }
}
