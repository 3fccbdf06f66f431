package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.database.Row;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferStore;
import jakarta.ws.rs.DELETE;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

    static List<String> hashes(List<FollowedBlock> blocks) {
        return blocks.stream().map(block -> block.hash().toHex()).toList();
    }

    /** Reads a height and a hash from the first two columns. */
    static FollowedBlock read(ResultSet row) throws SQLException {
        return new FollowedBlock(row.getLong(1), BlockHash.fromHex(row.getString(2)));
    }

    /**
     * The highest block of the current chain, up to a height, that has one of some payments.
     *
     * @param rows a table of payments with a condition
     * @param others payments that are not in that table
     */
    static Optional<FollowedBlock> highest(
            Sql sql, String rows, List<? extends Row> others, BlockHash network, long height) throws SQLException {
        List<FollowedBlock> blocks = new ArrayList<>(sql.query(
                "SELECT height, block FROM " + rows + " AND chain = 0 AND network = ? AND height <= ?"
                        + " ORDER BY height DESC LIMIT 1",
                FollowedBlockRows::read,
                network.toHex(),
                height));
        for (Row row : others) {
            blocks.add(new FollowedBlock(row.number("height"), BlockHash.fromHex(row.text("block"))));
        }
        return blocks.stream().max(Comparator.comparingLong(FollowedBlock::height));
    }
}
