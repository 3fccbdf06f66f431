package dev.rensa.explorer.index;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The genesis in the cursor's row. A large one is stored without its allocations, which the table of accounts has too:
 * with a million of them, every query and every block would read or write a row of 110 MB.
 */
record StoredGenesis(BlockHash network, Genesis genesis) {

    /** Up to here the document is complete, as released versions expect it. */
    private static final int MAX_ALLOCATIONS_IN_ROW = 10_000;

    static String document(Genesis genesis) {
        boolean isLarge = genesis.allocations().size() > MAX_ALLOCATIONS_IN_ROW;
        return GenesisDocument.of(genesis.withState(isLarge ? List.of() : genesis.allocations(), List.of()))
                .toJson();
    }

    /** Stores what the document never has. */
    static void writeAssetEntries(Sql sql, Genesis genesis) throws SQLException {
        sql.execute("DELETE FROM genesis_entry");
        for (List<HashedEntry> part : Sql.chunks(genesis.assetEntries())) {
            sql.batch(Sql.insert("genesis_entry", "entry"), part, entry -> Sql.values(entry.toBytes()));
        }
    }

    /** Reads several tables, so it needs a snapshot. */
    static Optional<StoredGenesis> read(Sql sql) throws SQLException {
        Optional<StoredGenesis> stored = sql.first(
                "SELECT network, genesis FROM index_cursor",
                row -> new StoredGenesis(
                        BlockHash.of(row.getBytes("network")), GenesisDocument.parse(row.getString("genesis"))));
        if (stored.isEmpty()) {
            return stored;
        }
        Genesis rules = stored.get().genesis();
        List<Allocation> allocations = !rules.allocations().isEmpty()
                ? rules.allocations()
                : sql.query(
                        "SELECT key, allocated FROM account WHERE allocated > 0",
                        row -> new Allocation(
                                PublicKey.of(row.getBytes("key")), Amount.ofMon(row.getLong("allocated"))));
        // A version without assets leaves the entries of a former network behind.
        List<HashedEntry> entries = rules.firstRules() < RulesVersion.ASSETS
                ? List.of()
                : sql.query("SELECT entry FROM genesis_entry", row ->
                        (HashedEntry) ByteReader.decodeAll(row.getBytes(1), StateEntry::read));
        return stored.map(it -> new StoredGenesis(it.network(), rules.withState(allocations, entries)));
    }
}
