package dev.rensa.node.maintenance;

import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.text.DocumentText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a backup: the genesis document, {@link BackupFile}s that follow one another, and {@link StateFile}s.
 * A file gets its name when it is complete and on the disk, and never changes afterwards. So a crash leaves a valid
 * backup, and a folder can be read or copied at any time.
 */
final class BackupFolder {

    private static final String GENESIS = "genesis.json";
    private static final String CURSOR = "cursor";
    private static final String UNFINISHED = "unfinished.part";
    private static final Pattern BLOCKS = Pattern.compile("blocks-[0-9]{12}\\.rensa");
    private static final Pattern STATES = Pattern.compile("state-[0-9]{12}\\.rensa");
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path folder;

    /** Writes the content of a new file, and returns whether the file is to be kept. */
    interface Content {
        boolean write(OutputStream out) throws IOException;
    }

    BackupFolder(Path folder) {
        this.folder = folder;
    }

    /** Creates the folder if necessary, and keeps other writers out until the result is closed. */
    FileChannel lock() throws IOException {
        Files.createDirectories(folder);
        FileChannel lock =
                FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!tryLock(lock)) {
            lock.close();
            throw new MaintenanceException("Another backup is writing to " + folder + ". Wait until it has ended.");
        }
        return lock;
    }

    private static boolean tryLock(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    boolean isNew() throws IOException {
        return !Files.exists(folder.resolve(GENESIS)) && files().isEmpty();
    }

    Genesis genesis() throws IOException {
        Path file = folder.resolve(GENESIS);
        if (!Files.exists(file)) {
            throw new MaintenanceException(folder + " is not a backup of a ledger: it has no " + GENESIS + ".");
        }
        try {
            return ChainBackup.requireQuorum(
                    GenesisDocument.parse(DocumentText.decodeExactly(Files.readAllBytes(file))));
        } catch (InvalidGenesisException e) {
            throw new MaintenanceException("The genesis document " + file + " is invalid: " + e.getMessage() + ".");
        }
    }

    void begin(Genesis genesis) throws IOException {
        String document = GenesisDocument.of(genesis).toJson();
        publish(GENESIS, out -> {
            out.write(document.getBytes(StandardCharsets.UTF_8));
            return true;
        });
    }

    /** The content of the {@link BackupCursor}; empty if there is none. It is the only file that changes. */
    byte[] cursor() throws IOException {
        Path file = folder.resolve(CURSOR);
        return Files.isReadable(file) ? Files.readAllBytes(file) : new byte[0];
    }

    void saveCursor(byte[] cursor) throws IOException {
        publish(CURSOR, out -> {
            out.write(cursor);
            return true;
        });
    }

    /** The files with blocks, by ascending height. */
    List<Path> files() throws IOException {
        return list(BLOCKS);
    }

    /** The files with states, by ascending height. */
    List<Path> states() throws IOException {
        return list(STATES);
    }

    /** The height in the name of a file. */
    static long heightOf(Path file) {
        return Long.parseLong(file.getFileName().toString().replaceAll("[^0-9]", ""));
    }

    /** The state on which the first block builds, if the backup does not begin with block 1. */
    Optional<Path> origin() throws IOException {
        List<Path> files = files();
        return states().stream()
                .filter(state -> files.isEmpty() || heightOf(state) + 1 == heightOf(files.getFirst()))
                .findFirst();
    }

    /** The file that should have the block of a height, and all later ones. */
    List<Path> filesFrom(long height) throws IOException {
        List<Path> files = files();
        long begun = files.stream().filter(file -> heightOf(file) <= height).count();
        return files.subList((int) Math.max(0, begun - 1), files.size());
    }

    /** The header that the files have for a height. Nothing proves it. */
    Optional<BlockHeader> headerAt(long height) throws IOException {
        List<Path> files = filesFrom(height);
        if (files.isEmpty() || heightOf(files.getFirst()) > height) {
            return Optional.empty();
        }
        try (InputStream in = open(files.getFirst())) {
            BackupFile.Reader reader =
                    new BackupFile.Reader(in, files.getFirst().toString());
            BackupFile.Entry entry = reader.next();
            while (entry != null && entry.block().header().height() != height) {
                entry = reader.next();
            }
            return Optional.ofNullable(entry).map(it -> it.block().header());
        }
    }

    private List<Path> list(Pattern name) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(
                            file -> name.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }

    /** Adds the blocks of the files to a chain of headers, which checks them. */
    static void prove(List<Path> files, ProvenHeaders headers) throws IOException {
        for (Path file : files) {
            try (InputStream in = open(file)) {
                BackupFile.Reader reader = new BackupFile.Reader(in, file.toString());
                if (!reader.network().equals(headers.network())) {
                    throw BackupFile.damaged(file.toString(), "it belongs to another network");
                }
                for (BackupFile.Entry entry = reader.next(); entry != null; entry = reader.next()) {
                    headers.add(entry);
                }
                headers.prove();
            } catch (ProvenHeaders.UnprovenException e) {
                throw BackupFile.damaged(file.toString(), e.why());
            }
        }
    }

    static InputStream open(Path file) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
    }

    /** Adds the file that begins at a height. Returns false if there was nothing to keep. */
    boolean add(long firstHeight, Content content) throws IOException {
        return publish(String.format(Locale.ROOT, "blocks-%012d.rensa", firstHeight), content);
    }

    /** Adds the state after a checkpoint. Returns false if there was nothing to keep. */
    boolean addState(long height, Content content) throws IOException {
        return publish(String.format(Locale.ROOT, "state-%012d.rensa", height), content);
    }

    private boolean publish(String name, Content content) throws IOException {
        try (AtomicFile next = new AtomicFile(folder.resolve(name), UNFINISHED)) {
            try (OutputStream out = next.open()) {
                if (!content.write(out)) {
                    return false;
                }
            }
            next.commit();
            return true;
        }
    }

    @Override
    public String toString() {
        return folder.toString();
    }
}
