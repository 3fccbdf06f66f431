package dev.rensa.node.maintenance;

import dev.rensa.node.maintenance.ChainFileReader.RawBlock;
import dev.rensa.node.maintenance.ProvenHeaders.UnprovenException;
import dev.rensa.node.quorum.finality.TrustedBlock;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Adds the final blocks of a node that a backup lacks. Each block must continue the backup, match its header and be
 * proven by a certificate. So neither a lying node nor one with another history can spoil the backup. The blocks that a
 * restore has given up pass these checks, and only the trusted block keeps them out.
 */
public final class ChainBackup {

    /** A file ends at the next certificate after so many bytes. An interrupted backup loses only its last file. */
    private static final long FILE_BYTES = 256L << 20;

    private final BackupSource node;
    private final ProgressBar progress;
    private final ProvenHeaders headers;
    private final long targetHeight;

    private ChainBackup(BackupSource node, ProgressBar progress, ProvenHeaders headers, long targetHeight) {
        this.node = node;
        this.progress = progress;
        this.headers = headers;
        this.targetHeight = targetHeight;
    }

    /**
     * Begins or extends the backup in a folder.
     *
     * @param trusted {@code rensa.trusted-block}
     * @throws MaintenanceException if that is not possible. The folder is then still a valid backup
     */
    public static void run(BackupSource node, Path path, Optional<TrustedBlock> trusted, ProgressBar progress) {
        run(List.of(node), path, trusted, _ -> {}, progress);
    }

    /**
     * The same with the first of several nodes that can do it, and then with each later one that was further.
     *
     * @param atEnd told the height at which the backup ends, before and after it is extended
     */
    public static void run(
            List<? extends BackupSource> nodes,
            Path path,
            Optional<TrustedBlock> trusted,
            LongConsumer atEnd,
            ProgressBar progress) {
        BackupFolder folder = new BackupFolder(path);
        try (FileChannel _ = folder.lock()) {
            // The heights are taken first, because on a busy network each node is further than the one asked before it.
            List<Long> heights =
                    nodes.stream().skip(1).map(ChainBackup::heightOf).toList();
            Optional<ProvenHeaders> reached = Optional.empty();
            for (int i = 0; i < nodes.size(); i++) {
                try {
                    if (reached.isEmpty()
                            || heights.get(i - 1) > reached.get().last().height()) {
                        reached = Optional.of(run(nodes.get(i), folder, trusted, atEnd, progress));
                    }
                } catch (MaintenanceException e) {
                    boolean isLast = i == nodes.size() - 1;
                    if (isLast && reached.isEmpty()) {
                        throw e;
                    }
                    progress.say(e.getMessage() + (isLast ? "" : " Trying the next node."));
                }
            }
            progress.say(reached.orElseThrow().end());
        } catch (IOException e) {
            throw new MaintenanceException("The folder " + folder + " cannot be used: " + e
                    + ". Its finished files stay valid, and the next run continues after them.");
        }
    }

    private static long heightOf(BackupSource node) {
        try {
            return node.position().height();
        } catch (MaintenanceException e) {
            // It is asked again if no earlier node succeeds, and the failure is reported then.
            return 0;
        }
    }

    private static ProvenHeaders run(
            BackupSource node,
            BackupFolder folder,
            Optional<TrustedBlock> trusted,
            LongConsumer atEnd,
            ProgressBar progress)
            throws IOException {
        boolean isNew = folder.isNew();
        Genesis genesis = isNew ? requireQuorum(node.genesis()) : folder.genesis();
        StateBackup states = new StateBackup(node, folder, genesis, progress);
        states.dropIfWithoutBlocks();
        ProvenHeaders headers = BackupCursor.follow(folder, genesis, trusted);
        BackupSource.Position position = node.position();
        requireFit(position, headers);
        boolean beginsAtState =
                headers.last().height() == 0 && position.baseHeight() > 0 && states.begin(position, trusted);
        if (beginsAtState) {
            headers = BackupCursor.follow(folder, genesis, trusted);
        }
        requireBlocks(position, headers.last().height());
        if (isNew) {
            folder.begin(genesis);
        }
        atEnd.accept(headers.last().height());
        try {
            new ChainBackup(node, progress, headers, position.height()).extend(folder);
        } finally {
            if (beginsAtState && !folder.files().isEmpty()) {
                states.confirmBeginning();
            }
        }
        atEnd.accept(headers.last().height());
        states.saveIfDue(headers.last());
        return headers;
    }

    /** Refuses a network whose blocks are mined. */
    public static Genesis requireQuorum(Genesis genesis) {
        if (genesis.quorum().isEmpty()) {
            throw new MaintenanceException("The blocks of this network are mined and never final, so it has no such"
                    + " backup. Use the commands export and import.");
        }
        return genesis;
    }

    private static void requireFit(BackupSource.Position node, ProvenHeaders backup) {
        long end = backup.last().height();
        if (!node.network().equals(backup.network())) {
            throw new MaintenanceException("The backup belongs to the network " + backup.network()
                    + ", the node to the network " + node.network() + ". Choose another folder.");
        }
        if (node.height() < end) {
            throw new MaintenanceException("The node has only " + node.height() + " blocks, and the backup has " + end
                    + ". The node is still catching up, or it has lost its ledger. Keep this folder.");
        }
        backup.requireTrustedBlockBy(node.height());
        if (node.height() == end && !node.tip().equals(backup.last().hash())) {
            throw otherHistory(end);
        }
    }

    private static void requireBlocks(BackupSource.Position node, long end) {
        if (node.baseHeight() > end) {
            throw new MaintenanceException("The node's oldest block is " + (node.baseHeight() + 1)
                    + ", and the backup needs the blocks from " + (end + 1) + " on. Take it from a node that has"
                    + " every block (rensa.sync.mode=full). If there is none, keep this folder and begin a new one.");
        }
    }

    private static MaintenanceException otherHistory(long height) {
        return new MaintenanceException("The node has another history than the backup: their blocks at height " + height
                + " differ. Keep this folder. If the node has the right ledger, back it up into a new folder.");
    }

    private void extend(BackupFolder folder) throws IOException {
        long before = height();
        headers.checkEveryCertificate();
        try {
            boolean hasMore = true;
            while (hasMore && height() < targetHeight) {
                hasMore = folder.add(height() + 1, this::writeFile);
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
            headers.requireTrustedBlockBy(height());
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
        headers.add(entry);
        progress.at("blocks", height(), Math.max(height(), targetHeight));
        return entry;
    }

    private long height() {
        return headers.last().height();
    }
}
