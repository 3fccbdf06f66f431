package dev.rensa.node.maintenance;

import dev.rensa.host.AtomicFile;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;

/** Writes the canonical chain into a file, one block after another: memory does not grow with the chain. */
public final class ChainExport {

    private ChainExport() {}

    /**
     * Exports the chain. The file appears under its name once it is complete and on disk.
     *
     * @throws MaintenanceException if the node does not have every block, the file already exists, or cannot be written
     */
    public static void run(ChainView chain, Path file, ProgressBar progress) {
        if (chain.baseHeight() > 0) {
            throw new MaintenanceException("This node joined from a snapshot at block " + chain.baseHeight()
                    + " (rensa.sync.mode=snapshot). It lacks the blocks up to that height, so its export "
                    + "could not be imported. Export from a node that has every block.");
        }
        if (Files.exists(file)) {
            throw new MaintenanceException(file + " already exists; it is not overwritten. Choose another name.");
        }
        AtomicFile export = new AtomicFile(file, file.getFileName() + ".part");
        ChainHead head = chain.head();
        try (export) {
            try (OutputStream out = export.open()) {
                write(chain, head, out, progress);
            }
            export.commit();
        } catch (IOException e) {
            throw new MaintenanceException("The file " + export.draft() + " cannot be written: " + e.getMessage()
                    + ". Free some space or choose another path, and export again.");
        }
        progress.say("Exported " + head.height() + " blocks to " + file + "; the last one is " + head.hash() + ".");
    }

    static void write(ChainView chain, ChainHead head, OutputStream out, ProgressBar progress) throws IOException {
        DigestOutputStream summed = new DigestOutputStream(out, Sha256.newDigest());
        summed.write(new ByteWriter(ChainFile.HEAD_BYTES)
                .writeBytes(ChainFile.MAGIC)
                .writeU16(ChainFile.VERSION)
                .writeFixed(chain.networkHash())
                .writeU63(head.height())
                .writeFixed(head.hash())
                .toBytes());
        for (long height = 1; height <= head.height(); height++) {
            byte[] block = canonicalBlock(chain, height).toBytes();
            summed.write(new ByteWriter(Integer.BYTES).writeU31(block.length).toBytes());
            summed.write(block);
            progress.at("blocks", height, head.height());
        }
        out.write(summed.getMessageDigest().digest());
    }

    private static Block canonicalBlock(ChainView chain, long height) {
        return chain.canonicalHash(height)
                .flatMap(chain::block)
                .orElseThrow(() -> new StorageException(
                        "the store is damaged: the canonical block at height " + height + " is missing"));
    }
}
