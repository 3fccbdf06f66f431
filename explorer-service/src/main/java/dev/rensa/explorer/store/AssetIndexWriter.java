package dev.rensa.explorer.store;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    private record Party(long account, String symbol, long place, long other, long memo, boolean moves) {}

    private record Named(String name, long place) {}

    AssetIndexWriter(Sql sql) {
        this.sql = sql;
        this.lots = new LotWriter(sql);
    }

    /** Empties the tables, and enters what the genesis has. */
    void begin(Genesis genesis, BlockHeader block0) throws SQLException {
        // TRUNCATE could deadlock with a reader that has locked the other tables first.
        for (String table : TABLES) {
            sql.execute("DELETE FROM " + table);
        }
        Map<AssetId, Map<LotKey, Long>> held = new HashMap<>();
        for (HashedEntry entry : genesis.assetEntries()) {
            if (entry instanceof AssetState asset) {
                define(asset.definition(), 0);
            } else if (entry instanceof Lot(LotKey lot, long amount)) {
                held.computeIfAbsent(lot.asset(), _ -> new HashMap<>()).put(lot, amount);
            }
        }
        for (Map.Entry<AssetId, Map<LotKey, Long>> asset : held.entrySet()) {
            lots.add(symbolOf(asset.getKey()).orElseThrow(), 0, asset.getValue());
        }
        endAt(block0);
    }

    /** Appends blocks. The tables of blocks and transactions must end at their parent. */
    void advance(Genesis genesis, List<Block> blocks) throws SQLException {
        Optional<BlockHash> cursor = sql.first("SELECT hash FROM asset_cursor", row -> BlockHash.of(row.getBytes(1)));
        if (cursor.isPresent()
                && !cursor.get().equals(blocks.getFirst().header().parent())) {
            replay(genesis);
        }
        for (Block block : blocks) {
            if (hasAssets(block.header())) {
                add(block.height(), block.transactions());
            }
        }
        endAt(blocks.getLast().header());
    }

    /**
     * Builds the tables again from the stored blocks. Blocks with assets are final, so this happens only after a ledger
     * was restored, or after a version without assets has begun the index again.
     */
    private void replay(Genesis genesis) throws SQLException {
        begin(genesis, genesis.block0().header());

        sql.forEach("SELECT header FROM block WHERE transaction_count > 0 ORDER BY height", row -> {
            BlockHeader header = BlockHeader.decode(row.getBytes(1));
            if (hasAssets(header)) {
                add(
                        header.height(),
                        sql.query(
                                "SELECT raw FROM transfer WHERE place >= ? AND place < ? ORDER BY place",
                                raw -> Transaction.decode(raw.getBytes(1)),
                                Place.of(header.height(), 0),
                                Place.of(header.height() + 1, 0)));
            }
        });
    }

    private static boolean hasAssets(BlockHeader header) {
        return header.version() >= RulesVersion.ASSETS;
    }

    private void endAt(BlockHeader header) throws SQLException {
        if (hasAssets(header)) {
            lots.expire(header.timestampMillis());
            sql.update(
                    "INSERT INTO asset_cursor (id, hash) VALUES (1, ?) ON CONFLICT (id) DO UPDATE SET hash = excluded.hash",
                    header.hash().toBytes());
        }
    }

    private void add(long height, List<Transaction> transactions) throws SQLException {
        Map<String, Map<LotKey, Long>> changes = new HashMap<>();
        Set<Party> parties = new LinkedHashSet<>();
        Set<Named> assets = new LinkedHashSet<>();
        Set<Named> memos = new LinkedHashSet<>();
        for (int position = 0; position < transactions.size(); position++) {
            if (!(transactions.get(position) instanceof AssetTransaction transaction)) {
                continue;
            }
            long place = Place.of(height, position);
            for (AssetOperation operation : transaction.operations()) {
                if (operation instanceof AssetOperation.Define define) {
                    define(define.definition(), height);
                }
                symbolOf(operation.asset()).ifPresent(symbol -> {
                    LotChange.of(operation, transaction.sender())
                            .forEach(it -> changes.computeIfAbsent(symbol, _ -> new HashMap<>())
                                    .merge(it.lot(), it.change(), Long::sum));
                    parties.addAll(parties(operation, transaction.sender(), symbol, place));
                    assets.add(new Named(symbol, place));
                });
                if (!operation.memo().isEmpty()) {
                    memos.add(new Named(operation.memo(), place));
                }
            }
        }
        for (Map.Entry<String, Map<LotKey, Long>> asset : changes.entrySet()) {
            lots.add(asset.getKey(), height, asset.getValue());
        }
        insert(parties, assets, memos);
    }

    private void insert(Set<Party> parties, Set<Named> assets, Set<Named> memos) throws SQLException {
        sql.batch(
                Sql.insert("asset_party", "account, symbol, place, other, memo, moves"),
                parties,
                it -> Sql.values(it.account(), it.symbol(), it.place(), it.other(), it.memo(), it.moves() ? 1 : 0));
        sql.batch(Sql.insert("asset_transaction", "symbol, place"), assets, it -> Sql.values(it.name(), it.place()));
        sql.batch(
                Sql.insert("operation_memo", "memo, place"), memos, it -> Sql.values(Rows.utf8(it.name()), it.place()));
    }

    private static List<Party> parties(AssetOperation operation, PublicKey sender, String symbol, long place) {
        List<PublicKey> accounts = Stream.of(
                        Optional.of(sender), OperationView.holderOf(operation), OperationView.recipientOf(operation))
                .flatMap(Optional::stream)
                .distinct()
                .toList();
        List<PublicKey> holders =
                LotChange.of(operation, sender).stream().map(LotChange::holder).toList();
        long memo = Rows.memoOrder(operation.memo());
        return accounts.stream()
                .flatMap(account -> accounts.stream()
                        .filter(other -> accounts.size() == 1 || !other.equals(account))
                        .map(other -> new Party(
                                Rows.order(account),
                                symbol,
                                place,
                                Rows.order(other),
                                memo,
                                holders.contains(account))))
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
