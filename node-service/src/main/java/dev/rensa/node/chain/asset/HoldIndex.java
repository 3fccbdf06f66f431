package dev.rensa.node.chain.asset;

import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.transaction.HoldTerms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Copies of open holds, by id and in each order of {@link HoldQuery}. A key is {@code 9f ‖ list ‖ accounts ‖ position},
 * and the value has the terms. A page therefore costs the same with any number of holds.
 */
public final class HoldIndex {

    /** The first byte of all keys. */
    static final int HOLDS = 0x9f;

    /** The other lists are numbered by the accounts that they select. */
    private static final int BY_ID = 4;

    private static final int MAX_KEY_BYTES = 140;

    private HoldIndex() {}

    static void stage(OpenHold hold, StorageBatch batch) {
        HoldTerms terms = hold.terms();
        List<byte[]> keys = new ArrayList<>(List.of(idKey(terms.id())));
        for (HoldQuery list : List.of(
                HoldQuery.ALL,
                new HoldQuery(terms.payer(), null, null),
                new HoldQuery(null, terms.payee(), null),
                new HoldQuery(terms.payer(), terms.payee(), null))) {
            keys.add(key(list, list.position(terms)));
        }
        if (hold.isOpen()) {
            byte[] value = terms.toBytes();
            keys.forEach(key -> batch.put(AssetIndex.COLUMN, key, value));
        } else {
            keys.forEach(key -> batch.delete(AssetIndex.COLUMN, key));
        }
    }

    public static Optional<HoldTerms> find(StorageReader storage, Hash id) {
        return Optional.ofNullable(storage.get(AssetIndex.COLUMN, idKey(id))).map(HoldIndex::decode);
    }

    /**
     * Passes holds to a reader in their order, as long as it returns true.
     *
     * @param after a {@link HoldQuery#position}; no bytes begin the list
     */
    public static void scan(StorageReader storage, HoldQuery query, byte[] after, Predicate<HoldTerms> reader) {
        AssetId asset = query.asset();
        byte[] first = key(query, asset == null ? new byte[0] : asset.toBytes());
        byte[] resumed = AssetIndex.next(key(query, after));
        byte[] from = Arrays.compareUnsigned(first, resumed) > 0 ? first : resumed;
        byte[] end = AssetIndex.endOf(first);
        if (Arrays.compareUnsigned(from, end) < 0) {
            storage.scanWhile(AssetIndex.COLUMN, from, end, (_, value) -> reader.test(decode(value)));
        }
    }

    private static HoldTerms decode(byte[] value) {
        return Records.decode(value, HoldTerms::read);
    }

    private static byte[] idKey(Hash id) {
        return new ByteWriter(MAX_KEY_BYTES)
                .writeU8(HOLDS)
                .writeU8(BY_ID)
                .writeFixed(id)
                .toBytes();
    }

    private static byte[] key(HoldQuery query, byte[] position) {
        ByteWriter key = new ByteWriter(MAX_KEY_BYTES)
                .writeU8(HOLDS)
                .writeU8((query.payer() == null ? 0 : 1) + (query.payee() == null ? 0 : 2));
        Stream.of(query.payer(), query.payee()).filter(Objects::nonNull).forEach(key::writeFixed);
        return key.writeBytes(position).toBytes();
    }
}
