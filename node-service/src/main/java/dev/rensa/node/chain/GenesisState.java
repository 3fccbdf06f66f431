package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.block.BlockState;
import dev.rensa.node.chain.state.BucketTable;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.ChainStorage;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.work.Work;
import java.util.BitSet;
import java.util.List;

/** Writes block 0 and its state into an empty storage. */
final class GenesisState {
    private static final byte[] NETWORK_KEY = {'n', 'e', 't', 'w', 'o', 'r', 'k'};

    private static final byte[] BEGUN_KEY = {'b', 'e', 'g', 'u', 'n'};

    /** Entries of one batch: there may be a million. */
    static final int ENTRIES_PER_BATCH = 10_000;

    private GenesisState() {}

    /**
     * Makes sure that the storage holds this network.
     *
     * @throws StorageException if it holds another one
     */
    static void ensure(Genesis genesis, Block block0, ChainStorage storage) {
        byte[] stored = storage.get(Column.META, NETWORK_KEY);
        if (stored == null) {
            // The network hash is written last, so after a crash the same values are written again. A marker of the
            // genesis is written first, so that allocations of different networks cannot be mixed.
            begin(block0.hash(), storage);
            writeEntries(genesis.entries(), storage);
            storage.commit(block0Batch(block0));
            storage.sync();
        } else {
            requireSame(stored, block0.hash());
        }
    }

    /**
     * Asks whether a storage holds this network.
     *
     * @throws StorageException if it holds another one, or none
     */
    static void requireNetwork(BlockHash network, StorageReader storage) {
        byte[] stored = storage.get(Column.META, NETWORK_KEY);
        if (stored == null) {
            throw new StorageException("the store has no network: its initialisation did not finish");
        }
        requireSame(stored, network);
    }

    private static void begin(BlockHash network, ChainStorage storage) {
        byte[] begun = storage.get(Column.META, BEGUN_KEY);
        if (begun != null) {
            requireSame(begun, network);
        }
        storage.commit(new StorageBatch().put(Column.META, BEGUN_KEY, network.toBytes()));
    }

    private static void requireSame(byte[] stored, BlockHash network) {
        if (!network.equals(BlockHash.of(stored))) {
            throw new StorageException("the data directory belongs to the network " + BlockHash.of(stored)
                    + ", the genesis describes " + network
                    + ". Use the right genesis, or another (or emptied) data directory");
        }
    }

    private static void writeEntries(List<StateEntry> entries, ChainStorage storage) {
        for (int first = 0, row = 0; first < entries.size(); first += ENTRIES_PER_BATCH, row++) {
            StorageBatch batch = new StorageBatch();
            int end = Math.min(first + ENTRIES_PER_BATCH, entries.size());
            BucketTable.stageRow(row, stage(entries.subList(first, end), batch), batch);
            storage.commit(batch);
        }
    }

    /** Adds entries of block 0 and their indexes to a batch, and returns their buckets. */
    static BitSet stage(List<StateEntry> entries, StorageBatch batch) {
        AssetIndex.stage(entries, batch);
        return StoredEntries.stage(entries, batch);
    }

    private static StorageBatch block0Batch(Block block0) {
        BlockHash hash = block0.hash();
        byte[] key = hash.toBytes();
        HeaderRecord record = new HeaderRecord(
                new BlockEntry(
                        hash, block0.header(), Work.ofTarget(block0.header().target()), BlockState.CONNECTED),
                block0.header().timestampMillis(),
                true);
        return new StorageBatch()
                .put(Column.HEADERS, key, Records.encode(record))
                .put(Column.TIPS, key, Records.PRESENT)
                .put(Column.BODIES, key, Records.encodeBody(block0))
                .put(Column.CANONICAL, Records.height(0), key)
                .put(Column.BEST_HEADERS, Records.height(0), key)
                .put(Column.META, BestBranch.TIP_KEY, key)
                .put(Column.META, Ledger.HEAD_KEY, key)
                .put(Column.META, NETWORK_KEY, key);
    }
}
