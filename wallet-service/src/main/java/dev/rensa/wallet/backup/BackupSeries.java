package dev.rensa.wallet.backup;

import dev.rensa.host.AtomicFile;
import dev.rensa.service.database.LockFile;
import dev.rensa.service.secret.GitIgnore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The backups of one wallet, each in a file that is named after its time. A file gets its name only after it has been
 * read back, and never changes afterwards.
 */
public final class BackupSeries {

    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'wallet-'uuuuMMdd'T'HHmmss.SSS'Z.backup'")
            .withZone(ZoneOffset.UTC);
    private static final Pattern FINISHED = Pattern.compile("wallet-\\d{8}T\\d{6}\\.\\d{3}Z(\\.unlisted)?\\.backup");
    private static final String UNFINISHED = "wallet.part";

    /** Ends the name of a backup that its database could not register. */
    private static final String UNLISTED = ".unlisted.backup";

    /** The database's record of the files that were made from it. A backup contains its own name. */
    public interface Register {
        /** Returns false if the database cannot be written. */
        boolean add(String name);

        boolean has(String name);
    }

    private final Path folder;

    public BackupSeries(Path folder) {
        this.folder = folder;
    }

    public Optional<Path> newest() throws IOException {
        return finished().reversed().stream().findFirst();
    }

    /**
     * The backups in the folder that are not of this series: downloaded or renamed ones. Each may be the newest backup, or
     * one of another wallet, so a folder with any of them has no certain newest backup.
     */
    public List<Path> others() throws IOException {
        List<Path> others = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = file.getFileName().toString();
                boolean isOwn = FINISHED.matcher(name).matches() || name.equals(UNFINISHED) || name.startsWith(".");
                if (!isOwn && (name.endsWith(".backup") || beginsLikeABackup(file))) {
                    others.add(file);
                }
            }
        }
        return others;
    }

    private static boolean beginsLikeABackup(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return false;
        }
        try (InputStream content = Files.newInputStream(file)) {
            return BackupCipher.hasMagic(content);
        }
    }

    /**
     * Writes a new backup, and returns its file.
     *
     * @param keep the number of files that remain, beside the newest one that is registered
     */
    public Path add(Backups backups, String passphrase, Register register, Instant now, int keep) throws IOException {
        Files.createDirectories(folder);
        try (LockFile lock = new LockFile(folder.resolve("wallet.lock"))) {
            if (!lock.tryLock()) {
                throw new IOException("another backup is being written to " + folder);
            }
            GitIgnore.addInRepository(folder, "*.backup");
            GitIgnore.addInRepository(folder, UNFINISHED);
            String name = NAME.format(now);
            requireSuccessor(name, register, backups, passphrase);
            Path file = folder.resolve(register.add(name) ? name : name.replace(".backup", UNLISTED));
            // A lower number must also help when the disk is too full for the new file.
            trim(keep);
            write(file, backups, passphrase);
            trim(keep);
            return file;
        }
    }

    private void trim(int keep) throws IOException {
        List<Path> all = finished();
        Path listed = newestListed().orElse(null);
        for (Path old : all.subList(0, Math.max(0, all.size() - keep))) {
            if (!old.equals(listed)) {
                Files.delete(old);
            }
        }
    }

    /** This file tells whose folder it is. */
    private Optional<Path> newestListed() throws IOException {
        return finished().reversed().stream()
                .filter(file -> !file.toString().endsWith(UNLISTED))
                .findFirst();
    }

    /** After a disaster, the schedule would otherwise replace the good backups with those of a new, empty wallet. */
    private void requireSuccessor(String name, Register register, Backups backups, String passphrase)
            throws IOException {
        String newest = newest().map(file -> file.getFileName().toString()).orElse(null);
        if (newest == null) {
            return;
        }
        String listed =
                newestListed().map(file -> file.getFileName().toString()).orElse(newest);
        if (!register.has(listed) && !continues(listed, backups, passphrase)) {
            throw new IOException("this wallet's database has no record of " + folder.resolve(listed)
                    + ", which is of another wallet, has another passphrase, or is newer than an unconfirmed restore."
                    + " If the wallet has its data, confirm that restore, or move such backups out of the folder."
                    + " Restore one only if the wallet has lost its data");
        }
        if (newest.compareTo(name) >= 0) {
            throw new IOException(folder.resolve(newest) + " is dated in the future. Check this machine's clock");
        }
    }

    /** A failover can lose the record of a backup, because that commit waits for no standby. */
    private boolean continues(String name, Backups backups, String passphrase) throws IOException {
        try (InputStream content = Files.newInputStream(folder.resolve(name))) {
            return backups.continues(content, passphrase);
        }
    }

    private static void write(Path file, Backups backups, String passphrase) throws IOException {
        try (AtomicFile next = new AtomicFile(file, UNFINISHED)) {
            try (OutputStream out = next.open()) {
                backups.write(out, passphrase);
            }
            try (InputStream content = Files.newInputStream(next.draft());
                    Backups.Opened backup = backups.open(content, passphrase)) {
                backup.verify();
            }
            next.commit();
        }
    }

    /** Oldest first. */
    private List<Path> finished() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file ->
                            FINISHED.matcher(file.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }
}
