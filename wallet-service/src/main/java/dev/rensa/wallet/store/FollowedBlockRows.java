package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.ws.rs.DELETE;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** Writes the followed blocks of a network, in the caller's transaction. */
final class FollowedBlockRows {

    private static final String DELETE = "DELETE FROM followed_block WHERE network = ? AND ";

    private FollowedBlockRows() {}

    /** Replaces the blocks above the fork, and deletes those that are too old. */
    static void replace(Sql sql, BlockHash network, long forkHeight, List<FollowedBlock> connected, BigInteger bestWork)
            throws SQLException {
        String hash = network.toHex();
        sql.update(DELETE + "height > ?", hash, forkHeight);
        sql.batch(
                Sql.insert("followed_block", "network, height, hash"),
                connected,
                block -> Sql.values(hash, block.height(), block.hash().toHex()));
        long oldest = tipHeight(forkHeight, connected) - TransferStore.MAX_FOLLOWED_BLOCKS;
        if (oldest > 0) {
            sql.update(DELETE + "height > 1 AND height <= ?", hash, oldest);
        }
        sql.update(
                Sql.insert("network", "hash, best_work")
                        + " ON CONFLICT (hash) DO UPDATE SET best_work = excluded.best_work",
                hash,
                bestWork.toString());
    }

    /** Adds a block, unless its height has one. */
    static void keep(Sql sql, BlockHash network, FollowedBlock block) throws SQLException {
        sql.update(
                Sql.insert("followed_block", "network, height, hash") + " ON CONFLICT DO NOTHING",
                network.toHex(),
                block.height(),
                block.hash().toHex());
    }

    static long tipHeight(long forkHeight, List<FollowedBlock> connected) {
        return connected.isEmpty() ? forkHeight : connected.getLast().height();
    }

    static List<BlockHash> hashes(List<FollowedBlock> blocks) {
        return blocks.stream().map(FollowedBlock::hash).toList();
    }

    /** Reads a height and a hash from the first two columns. */
    static FollowedBlock read(ResultSet row) throws SQLException {
        return new FollowedBlock(row.getLong(1), BlockHash.fromHex(row.getString(2)));
    }

    /** The same for a payment's row, which has the hash as bytes. */
    static FollowedBlock ofPayment(ResultSet row) throws SQLException {
        return new FollowedBlock(row.getLong(1), BlockHash.of(row.getBytes(2)));
    }
}
