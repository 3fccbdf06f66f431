package dev.rensa.explorer.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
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
        return GenesisDocument.of(isLarge ? genesis.withAllocations(List.of()) : genesis)
                .toJson();
    }

    /** Reads two tables, so it needs a snapshot. */
    static Optional<StoredGenesis> read(Sql sql) throws SQLException {
        Optional<StoredGenesis> stored = sql.first(
                "SELECT network, genesis FROM index_cursor",
                row -> new StoredGenesis(
                        BlockHash.of(row.getBytes("network")), GenesisDocument.parse(row.getString("genesis"))));
        if (stored.isEmpty() || !stored.get().genesis().allocations().isEmpty()) {
            return stored;
        }
        List<Allocation> allocations = sql.query(
                "SELECT key, allocated FROM account WHERE allocated > 0",
                row -> new Allocation(PublicKey.of(row.getBytes("key")), Amount.ofMon(row.getLong("allocated"))));
        return stored.map(it -> new StoredGenesis(it.network(), it.genesis().withAllocations(allocations)));
    }
}
