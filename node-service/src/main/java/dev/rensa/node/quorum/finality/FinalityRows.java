package dev.rensa.node.quorum.finality;

import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.BlockEntry;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageBatch;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.quorum.Seal;
import dev.rensa.protocol.receipt.Receipt;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The rows that prove blocks to be final: certificates, and what outlasts the deletion of headers. Any thread reads. */
final class FinalityRows {

    private static final int CERTIFICATE_PREFIX = 'c';

    /** Height → the last header of an epoch, if it lies below the base. */
    private static final byte[] END_PREFIX = "quorum-end-".getBytes(StandardCharsets.US_ASCII);

    /** Height of a checkpoint → the ballots that its seal covers, if there are any. */
    private static final byte[] BALLOTS_PREFIX = "quorum-seal-".getBytes(StandardCharsets.US_ASCII);

    /** The headers that lead to this node's trusted block, if they lie below the base. */
    private static final byte[] TRUSTED_KEY = "quorum-trusted".getBytes(StandardCharsets.US_ASCII);

    private final StorageReader storage;

    FinalityRows(StorageReader storage) {
        this.storage = storage;
    }

    Optional<Certificate> certificate(BlockHash block) {
        return read(certificateKey(block), Certificate::read);
    }

    static void stageCertificate(Certificate certificate, StorageBatch batch) {
        batch.put(Column.META, certificateKey(certificate.statement().block()), certificate.toBytes());
    }

    void dropCertificate(BlockHash block, StorageBatch batch) {
        drop(certificateKey(block), batch);
    }

    /** The changes of the validators below a height; empty if this node lacks one. */
    Optional<List<Receipt.Change>> changesBelow(ChainView chain, Epochs epochs, long height) {
        List<Receipt.Change> changes = new ArrayList<>();
        for (Epochs.End end : epochs.endsBelow(height)) {
            Optional<BlockHeader> header = chain.canonicalHash(end.height())
                    .flatMap(chain::find)
                    .map(BlockEntry::header)
                    .or(() -> read(key(END_PREFIX, end.height()), BlockHeader::read));
            Optional<Certificate> certificate = header.flatMap(it -> certificate(it.hash()));
            if (certificate.isEmpty()) {
                return Optional.empty();
            }
            changes.add(new Receipt.Change(header.orElseThrow(), certificate.get()));
        }
        return Optional.of(changes);
    }

    static void stageEnd(BlockHeader header, StorageBatch batch) {
        batch.put(Column.META, key(END_PREFIX, header.height()), header.toBytes());
    }

    Map<PublicKey, PublicKey> ballots(long checkpoint) {
        return read(key(BALLOTS_PREFIX, checkpoint), Seal::readBallots).orElse(Map.of());
    }

    static void stageBallots(long checkpoint, Map<PublicKey, PublicKey> ballots, StorageBatch batch) {
        if (!ballots.isEmpty()) {
            batch.put(
                    Column.META,
                    key(BALLOTS_PREFIX, checkpoint),
                    Seal.writeBallots(new ByteWriter(256), ballots).toBytes());
        }
    }

    void dropBallots(long checkpoint, StorageBatch batch) {
        drop(key(BALLOTS_PREFIX, checkpoint), batch);
    }

    Optional<SealedHeaders> trusted() {
        return read(TRUSTED_KEY, SealedHeaders::read);
    }

    static void stageTrusted(SealedHeaders headers, StorageBatch batch) {
        batch.put(Column.META, TRUSTED_KEY, headers.write(new ByteWriter(1_024)).toBytes());
    }

    /** A deletion takes space itself, until the store is compacted. */
    private void drop(byte[] key, StorageBatch batch) {
        if (storage.get(Column.META, key) != null) {
            batch.delete(Column.META, key);
        }
    }

    private <T> Optional<T> read(byte[] key, Function<ByteReader, T> decoder) {
        return Optional.ofNullable(storage.get(Column.META, key)).map(bytes -> Records.decode(bytes, decoder));
    }

    private static byte[] key(byte[] prefix, long height) {
        return new ByteWriter(prefix.length + Long.BYTES)
                .writeBytes(prefix)
                .writeU63(height)
                .toBytes();
    }

    private static byte[] certificateKey(BlockHash block) {
        return new ByteWriter(1 + BlockHash.LENGTH)
                .writeU8(CERTIFICATE_PREFIX)
                .writeFixed(block)
                .toBytes();
    }
}
