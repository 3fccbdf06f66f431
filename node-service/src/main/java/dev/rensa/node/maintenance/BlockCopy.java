package dev.rensa.node.maintenance;

import dev.rensa.node.maintenance.ChainFileReader.RawBlock;
import dev.rensa.node.maintenance.ProvenHeaders.UnprovenException;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.quorum.Certificate;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Copies the blocks of one node to the end of a backup, and checks each of them. */
final class BlockCopy {
    /** A file ends at the next certificate after so many bytes. An interrupted backup loses only its last file. */
    private static final long FILE_BYTES = 256L << 20;

    private final BackupSource node;
    private final ProgressBar progress;
    private final ProvenHeaders headers;
    private final long targetHeight;

    BlockCopy(BackupSource node, ProgressBar progress, ProvenHeaders headers, long targetHeight) {
        this.node = node;
        this.progress = progress;
        this.headers = headers;
        this.targetHeight = targetHeight;
    }

    static MaintenanceException otherHistory(long height) {
        return new MaintenanceException(
                ResultCode.OTHER_HISTORY,
                "The node has another history than the backup: their blocks at height " + height
                        + " differ. Keep this folder. If the node has the right ledger, back it up into a new folder.");
    }

    /** Takes a listener for the number of blocks in each finished file. */
    void extend(BackupFolder folder, LongConsumer added) throws IOException {
        long before = height();
        headers.checkEveryCertificate();
        try {
            boolean hasMore = true;
            while (hasMore && height() < targetHeight) {
                long end = height();
                hasMore = folder.add(end + 1, this::writeFile);
                added.accept(height() - end);
            }
        } catch (UnprovenException e) {
            throw new MaintenanceException("The node's blocks are refused: " + e.why() + ". Use another node.");
        }
        if (height() == before && before < targetHeight) {
            throw new MaintenanceException("The node has no certificate for its blocks above " + before
                    + " yet. Try again when it has caught up.");
        }
        progress.say("Added " + (height() - before) + " blocks to " + folder + ".");
    }

    private boolean writeFile(OutputStream out) throws IOException {
        long before = height();
        BackupFile.Writer file = new BackupFile.Writer(out, headers.network());
        while (height() < targetHeight && file.bytes() < FILE_BYTES) {
            List<Certificate> certificates = node.certificates(height() + 1);
            if (certificates.isEmpty()) {
                // A node that is catching up has blocks whose certificate belongs to a block that it still lacks.
                break;
            }
            copyCertified(certificates, file);
        }
        headers.prove();
        if (file.bytes() < FILE_BYTES) {
            headers.requireTrustedBlockBy(height(), ResultCode.FAILED);
        }
        file.finish();
        return height() > before;
    }

    /** Copies the blocks up to that of the last certificate, or fewer if the file is full. */
    private void copyCertified(List<Certificate> certificates, BackupFile.Writer file) throws IOException {
        Map<BlockHash, Certificate> byBlock = new HashMap<>();
        certificates.forEach(certificate -> byBlock.put(certificate.statement().block(), certificate));
        long highest = height() + QuorumApi.MAX_CERTIFIED_BLOCKS;
        while (true) {
            List<Block> page = node.blocks(height() + 1);
            if (page.isEmpty() || height() >= highest) {
                throw new UnprovenException("it has sent certificates without their blocks");
            }
            for (Block block : page) {
                Optional<Certificate> certificate = Optional.ofNullable(byBlock.remove(block.hash()));
                file.add(checked(block, certificate));
                if (certificate.isPresent() && (byBlock.isEmpty() || file.bytes() >= FILE_BYTES)) {
                    return;
                }
            }
        }
    }

    private BackupFile.Entry checked(Block block, Optional<Certificate> certificate) {
        if (block.height() == height() + 1
                && !block.header().parent().equals(headers.last().hash())) {
            throw otherHistory(height());
        }
        if (!block.computedRoot().equals(block.header().transactionsRoot())) {
            throw new UnprovenException("the transactions of block " + block.height() + " do not match its header");
        }
        BackupFile.Entry entry =
                new BackupFile.Entry(new RawBlock(block.header(), block.hash(), block.toBytes()), certificate);
        headers.requireAllowedOffer(block.header(), block.hash());
        headers.add(entry);
        progress.at("blocks", height(), Math.max(height(), targetHeight));
        return entry;
    }

    private long height() {
        return headers.last().height();
    }
}
