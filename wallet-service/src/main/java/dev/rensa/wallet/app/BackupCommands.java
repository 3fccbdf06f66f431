package dev.rensa.wallet.app;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.backup.Archive;
import dev.rensa.wallet.backup.BackupSeries;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.store.JdbcArchive;
import dev.rensa.wallet.store.JdbcAuditStore;
import dev.rensa.wallet.store.WalletDatabase;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicLong;

/** Backs the wallet's database up into a folder, and restores it. */
@Singleton
class BackupCommands {

    private static final String ACTOR = "command";
    private static final String BACKUP_STARTED = "backup-started";
    private static final long ROWS_PER_REPORT = 1_000_000;

    private final WalletDatabase database;
    private final VaultOpener opener;
    private final JdbcAuditStore entries;
    private final AuditLog audit;
    private final SecureRandom random;
    private final Clock clock;

    BackupCommands(
            WalletDatabase database,
            VaultOpener opener,
            JdbcAuditStore entries,
            AuditLog audit,
            SecureRandom random,
            Clock clock) {

        this.database = database;
        this.opener = opener;
        this.entries = entries;
        this.audit = audit;
        this.random = random;
        this.clock = clock;
    }

    void run(WalletCommand command, PrintStream out) throws IOException {
        String passphrase = Files.readString(command.passphraseFile()).replaceFirst("\\r?\\n\\z", "");
        if (passphrase.length() < Vault.MIN_PASSPHRASE_LENGTH || passphrase.length() > Vault.MAX_PASSPHRASE_LENGTH) {
            throw new IOException("the passphrase in " + command.passphraseFile() + " must have "
                    + Vault.MIN_PASSPHRASE_LENGTH + " to " + Vault.MAX_PASSPHRASE_LENGTH + " characters");
        }
        if (command.restores()) {
            restore(chosenFile(command.place()), passphrase, out);
        } else {
            backUp(command, passphrase, out);
        }
    }

    private void backUp(WalletCommand command, String passphrase, PrintStream out) throws IOException {
        BackupSeries.Register register = new BackupSeries.Register() {
            @Override
            public boolean add(String name) {
                try {
                    audit.addForBackup(ACTOR, BACKUP_STARTED, name);
                    return true;
                } catch (DatabaseException e) {
                    // A full or read-only database needs its backup most.
                    out.println("Warning: " + e.getMessage() + ". The backup is written anyway.");
                    return false;
                }
            }

            @Override
            public boolean has(String name) {
                return entries.has(BACKUP_STARTED, name);
            }
        };
        Path file =
                new BackupSeries(command.place()).add(backups(), passphrase, register, clock.instant(), command.keep());
        out.println("Wrote and verified " + file + " (" + Files.size(file) + " bytes).");
    }

    private static Path chosenFile(Path place) throws IOException {
        return Files.isDirectory(place)
                ? new BackupSeries(place)
                        .newest()
                        .orElseThrow(() -> new IOException(place + " has no backup of a wallet"))
                : place;
    }

    private void restore(Path file, String passphrase, PrintStream out) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            out.println("Restoring " + file + ".");

            AtomicLong rows = new AtomicLong();
            try (Backups.Opened backup = backups().open(content, passphrase)) {
                Archive.Restored restored = backup.restore(() -> {
                    if (rows.incrementAndGet() % ROWS_PER_REPORT == 0) {
                        out.println(rows + " rows");
                    }
                });
                audit.add(ACTOR, "backup-restored", restored.summary());
                out.println("Restored " + restored.summary() + ".");
                out.println(restored.warning() + ".");
            }
        }
    }

    private Backups backups() throws IOException {
        Vault vault = opener.open();
        if (vault.isLocked()) {
            throw new IOException("the vault is locked: give its passphrase as RENSA_WALLET_PASSPHRASE");
        }
        return new Backups(new JdbcArchive(database, () -> null), vault, random, clock);
    }
}
