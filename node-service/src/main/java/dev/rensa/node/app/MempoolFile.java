package dev.rensa.node.app;

import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Stores the mempool across restarts. The file is optional, so a read or write failure is only logged.
 *
 * <pre>
 * 8 "RNSMPOOL" | u16 version | u32 network id | transactions, one after another
 * </pre>
 */
final class MempoolFile {
    private static final byte[] MAGIC = "RNSMPOOL".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final int HEAD_BYTES = MAGIC.length + Short.BYTES + Integer.BYTES;

    private static final Logger LOG = Logger.getLogger(MempoolFile.class);

    private final Path file;
    private final int networkId;
    private boolean closed;

    MempoolFile(Path dataDirectory, int networkId) {
        this.file = dataDirectory.resolve("mempool.dat");
        this.networkId = networkId;
    }

    /** Replaces the file. From any thread. */
    synchronized void save(List<Transaction> transactions) {
        if (closed) {
            return;
        }
        try (AtomicFile next = new AtomicFile(file)) {
            try (OutputStream out = next.open()) {
                out.write(head());
                for (Transaction transaction : transactions) {
                    out.write(transaction.toBytes());
                }
            }
            next.commit();
        } catch (IOException e) {
            LOG.warnf("The mempool cannot be saved to %s: %s", file, e.getMessage());
        }
    }

    /** Saves for the last time. An older save that is still pending cannot overwrite it. */
    synchronized void saveLast(List<Transaction> transactions) {
        save(transactions);
        closed = true;
    }

    private byte[] head() {
        return new ByteWriter(HEAD_BYTES)
                .writeBytes(MAGIC)
                .writeU16(VERSION)
                .writeInt(networkId)
                .toBytes();
    }

    /** The saved transactions, as far as they can be read. Empty for a file of another network or version. */
    List<Transaction> load() {
        List<Transaction> transactions = new ArrayList<>();
        if (!Files.exists(file)) {
            return transactions;
        }
        try {
            ByteReader reader = new ByteReader(Files.readAllBytes(file));
            readHead(reader);
            while (reader.remaining() > 0) {
                transactions.add(Transaction.read(reader));
            }
        } catch (UnsuitableException e) {
            LOG.warnf("Ignoring the saved mempool in %s: %s. The mempool starts empty.", file, e.getMessage());
        } catch (IOException | MalformedException e) {
            LOG.warnf("The saved mempool in %s cannot be read completely: %s", file, e.getMessage());
        }
        return transactions;
    }

    private void readHead(ByteReader reader) throws UnsuitableException {
        if (reader.remaining() < HEAD_BYTES || !Arrays.equals(reader.readBytes(MAGIC.length), MAGIC)) {
            throw new UnsuitableException("it is not a mempool file");
        }
        int version = reader.readU16();
        if (version != VERSION) {
            throw new UnsuitableException(
                    "it has version " + version + ", and this node supports only version " + VERSION);
        }
        int network = reader.readInt();
        if (network != networkId) {
            throw new UnsuitableException(
                    "it belongs to the network with id %08x, this node to %08x".formatted(network, networkId));
        }
    }

    /** The file is intact but does not fit this node. */
    private static final class UnsuitableException extends Exception {
        private static final long serialVersionUID = 1;

        UnsuitableException(String why) {
            super(why);
        }
    }
}
