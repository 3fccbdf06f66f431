package dev.rensa.node.chain.asset;

import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The refunds and revocations of each sale: asset ‖ sale ‖ height ‖ position → transaction ‖ refunded ‖ revoked. A
 * wallet whose database went back learns from them what it has already undone. The key begins with the asset, so only
 * its issuer can add rows to a sale. Like {@link Redemptions}, the rows follow from blocks.
 */
public final class SaleReversals {

    private static final int PREFIX_BYTES = 1 + AssetId.LENGTH + TransactionId.LENGTH;

    /** What one transaction undid of one sale. */
    public record Row(TransactionId transaction, long height, long refunded, long revoked) {

        private Row plus(Row other) {
            return new Row(transaction, height, refunded + other.refunded, revoked + other.revoked);
        }

        private byte[] value() {
            return new ByteWriter(TransactionId.LENGTH + 2 * Long.BYTES)
                    .writeFixed(transaction)
                    .writeU63(refunded)
                    .writeU63(revoked)
                    .toBytes();
        }
    }

    private SaleReversals() {}

    static void stageConnected(Block block, StorageBatch batch) {
        rows(block).forEach((key, row) -> batch.put(AssetIndex.COLUMN, key, row.value()));
    }

    static void stageDisconnected(Block block, StorageBatch batch) {
        rows(block).keySet().forEach(key -> batch.delete(AssetIndex.COLUMN, key));
    }

    private static Map<byte[], Row> rows(Block block) {
        Map<byte[], Row> rows = new TreeMap<>(Arrays::compareUnsigned);
        for (int position = 0; position < block.transactions().size(); position++) {
            if (!(block.transactions().get(position) instanceof AssetTransaction transaction)) {
                continue;
            }
            for (AssetOperation operation : transaction.operations()) {
                if (operation instanceof Reversal it && !it.sale().equals(Reversal.NO_SALE)) {
                    ByteWriter key = prefix(it.asset(), it.sale())
                            .writeU63(block.height())
                            .writeU31(position);
                    long refunded = it instanceof AssetOperation.Refund ? it.amount() : 0;
                    rows.merge(
                            key.toBytes(),
                            new Row(transaction.id(), block.height(), refunded, it.amount() - refunded),
                            Row::plus);
                }
            }
        }
        return rows;
    }

    /** The oldest rows of a sale. */
    public static List<Row> of(StorageReader storage, AssetId asset, TransactionId sale, int limit) {
        byte[] first = prefix(asset, sale).toBytes();
        List<Row> rows = new ArrayList<>();
        storage.scanWhile(AssetIndex.COLUMN, first, AssetIndex.endOf(first), (key, value) -> {
            long height = new ByteReader(key, PREFIX_BYTES, Long.BYTES).readU63();
            rows.add(Records.decode(
                    value,
                    in -> new Row(
                            in.readFixed(TransactionId.LENGTH, TransactionId::of),
                            height,
                            in.readU63(),
                            in.readU63())));
            return rows.size() < limit;
        });
        return rows;
    }

    private static ByteWriter prefix(AssetId asset, TransactionId sale) {
        return new ByteWriter(PREFIX_BYTES + Long.BYTES + Integer.BYTES)
                .writeU8(AssetIndex.REVERSALS)
                .writeFixed(asset)
                .writeFixed(sale);
    }
}
