package dev.rensa.node.maintenance;

import dev.rensa.node.maintenance.ChainFileReader.RawBlock;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.quorum.Certificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One file of a backup (docs/operate/backup.md). Unlike a {@link ChainFile} it begins at any height, has certificates,
 * and is written before its last block is known.
 *
 * <pre>
 * 8 "RNSFINAL" | u16 version | 32 network
 * | for each block: u32 length, block, u16 length, certificate or nothing
 * | u32 0 | 32 SHA-256 of everything before
 * </pre>
 */
final class BackupFile {

    private static final byte[] MAGIC = "RNSFINAL".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;

    private BackupFile() {}

    /** A block, with its certificate if the node had one. A block without one is proven by a later block. */
    record Entry(RawBlock block, Optional<Certificate> certificate) {}

    /** Writes a file sequentially. */
    static final class Writer {
        private final DigestOutputStream out;
        private long bytes;

        Writer(OutputStream out, BlockHash network) throws IOException {
            this.out = new DigestOutputStream(out, Sha256.newDigest());
            write(new ByteWriter(64).writeBytes(MAGIC).writeU16(VERSION).writeFixed(network));
        }

        void add(Entry entry) throws IOException {
            byte[] block = entry.block().bytes();
            write(new ByteWriter(block.length + Certificate.MAX_BYTES)
                    .writeU31(block.length)
                    .writeBytes(block)
                    .writeSized16(entry.certificate().map(Certificate::toBytes).orElse(new byte[0])));
        }

        long bytes() {
            return bytes;
        }

        void finish() throws IOException {
            write(new ByteWriter(Integer.BYTES).writeU31(0));
            out.write(out.getMessageDigest().digest());
            out.flush();
        }

        private void write(ByteWriter part) throws IOException {
            out.write(part.toBytes());
            bytes += part.length();
        }
    }

    /**
     * Reads a file sequentially. Memory is allocated as bytes arrive, never based on a declared length. A
     * {@link MaintenanceException} says what is wrong with the file.
     */
    static final class Reader {
        private final InputStream in;
        private final String name;
        private final MessageDigest digest = Sha256.newDigest();
        private final BlockHash network;

        Reader(InputStream in, String name) throws IOException {
            this.in = in;
            this.name = name;
            if (!Arrays.equals(read(MAGIC.length), MAGIC)) {
                throw damaged("it does not begin like a file of a backup");
            }
            int version = new ByteReader(read(Short.BYTES)).readU16();
            if (version != VERSION) {
                throw new MaintenanceException("The file " + name + " has version " + version
                        + " of the format; this node supports version " + VERSION + ". Use a newer node.");
            }
            this.network = BlockHash.of(read(BlockHash.LENGTH));
        }

        BlockHash network() {
            return network;
        }

        /** The next block; null after the last one, once the checksum over everything is verified. */
        @Nullable
        Entry next() throws IOException {
            int length = new ByteReader(read(Integer.BYTES)).readInt();
            if (length == 0) {
                checkEnd();
                return null;
            }
            if (length < ChainFile.MIN_BLOCK_BYTES || length > ChainFile.MAX_BLOCK_BYTES) {
                throw damaged("a block declares " + Integer.toUnsignedString(length) + " bytes");
            }
            byte[] block = read(length);
            byte[] certificate = read(new ByteReader(read(Short.BYTES)).readU16());
            try {
                BlockHeader header = BlockHeader.read(new ByteReader(block, 0, BlockHeader.BYTES));
                return new Entry(
                        new RawBlock(header, header.hash(), block),
                        certificate.length == 0
                                ? Optional.empty()
                                : Optional.of(ByteReader.decodeAll(certificate, Certificate::read)));
            } catch (MalformedException e) {
                throw damaged(e.rejection().detail());
            }
        }

        private void checkEnd() throws IOException {
            byte[] computed = digest.digest();
            if (!Arrays.equals(computed, read(ChainFile.CHECKSUM_BYTES))) {
                throw damaged("its checksum is wrong");
            }
            if (in.read() >= 0) {
                throw damaged("it has data after its end");
            }
        }

        private byte[] read(int length) throws IOException {
            byte[] bytes = in.readNBytes(length);
            if (bytes.length < length) {
                throw damaged("it is truncated");
            }
            digest.update(bytes);
            return bytes;
        }

        private MaintenanceException damaged(String why) {
            return BackupFile.damaged(name, why);
        }
    }

    static MaintenanceException damaged(String name, String why) {
        return new MaintenanceException("The backup is damaged at the file " + name + ": " + why
                + ". The files before it are a shorter backup. To go on with that, move this file and the later ones"
                + " out of the folder.");
    }
}
