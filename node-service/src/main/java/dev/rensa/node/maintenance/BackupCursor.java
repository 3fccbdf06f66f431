package dev.rensa.node.maintenance;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Lets a run of the backup skip the files that an earlier run has read back. It only saves time: every doubt causes a
 * full pass, and neither a verification nor a restore uses it.
 *
 * <p>It ends before the last file. That file is always read, and proves that the cursor belongs to this chain.
 *
 * <pre>
 * u32 number of files | the validators and the header after them | 32 seal
 * </pre>
 */
final class BackupCursor {

    private final BackupFolder folder;
    private final Genesis genesis;
    private final Optional<TrustedBlock> trusted;
    private final List<Path> files;

    private BackupCursor(BackupFolder folder, Genesis genesis, Optional<TrustedBlock> trusted) throws IOException {
        this.folder = folder;
        this.genesis = genesis;
        this.trusted = trusted;
        this.files = folder.files();
    }

    /** Follows the backup to its end, and moves the cursor. The folder must be locked. */
    static ProvenHeaders follow(BackupFolder folder, Genesis genesis, Optional<TrustedBlock> trusted)
            throws IOException {
        BackupCursor cursor = new BackupCursor(folder, genesis, trusted);
        Optional<ProvenHeaders> resumed = cursor.resume();
        return resumed.isPresent()
                ? resumed.get()
                : cursor.readFrom(0, ProvenHeaders.atOriginOf(folder, genesis, trusted));
    }

    private Optional<ProvenHeaders> resume() throws IOException {
        byte[] stored = folder.cursor();
        try {
            ByteReader sealed = new ByteReader(stored);
            byte[] content = sealed.readBytes(Math.max(0, stored.length - Sha256.LENGTH));
            ByteReader reader = new ByteReader(content);
            int count = reader.readU31();
            if (count >= files.size() || !Arrays.equals(sealed.readBytes(Sha256.LENGTH), seal(content, count))) {
                return Optional.empty();
            }
            return Optional.of(readFrom(count, ProvenHeaders.resumed(genesis, trusted, reader)));
        } catch (MalformedException | MaintenanceException e) {
            // The full pass names the fault, if it lies in a file.
            return Optional.empty();
        }
    }

    private ProvenHeaders readFrom(int first, ProvenHeaders headers) throws IOException {
        int last = Math.max(0, files.size() - 1);
        BackupFolder.prove(files.subList(first, last), headers);
        byte[] content = headers.save(new ByteWriter(1_024).writeU31(last)).toBytes();
        BackupFolder.prove(files.subList(last, files.size()), headers);
        if (last > first) {
            folder.saveCursor(new ByteWriter(content.length + Sha256.LENGTH)
                    .writeBytes(content)
                    .writeBytes(seal(content, last))
                    .toBytes());
        }
        return headers;
    }

    /** Changes with the cursor, the network, the trusted block, and the name, size or date of a skipped file. */
    private byte[] seal(byte[] content, int count) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        digest.update(content);
        digest.update((genesis.networkHash() + " " + trusted).getBytes(StandardCharsets.UTF_8));
        for (Path file : files.subList(0, count)) {
            BasicFileAttributes facts = Files.readAttributes(file, BasicFileAttributes.class);
            String line = "\n" + file.getFileName() + " " + facts.size() + " " + facts.lastModifiedTime();
            digest.update(line.getBytes(StandardCharsets.UTF_8));
        }
        return digest.digest();
    }
}
