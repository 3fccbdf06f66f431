package dev.rensa.wallet.app;

import dev.rensa.service.database.Schema;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.backup.Archive;
import dev.rensa.wallet.backup.BackupFolder;
import dev.rensa.wallet.backup.Backups;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.store.JdbcArchive;
import dev.rensa.wallet.store.JdbcAuditStore;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.WalletDatabase;
import io.quarkus.flyway.FlywayDataSource;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.microprofile.config.Config;
import org.flywaydb.core.Flyway;

/** Backs the wallet's database up into a folder, and restores it. */
@Singleton
class BackupCommands {

    private static final String ACTOR = "command";
    private static final String BACKUP_STARTED = "backup-started";
    private static final long ROWS_PER_REPORT = 1_000_000;

    private final Config settings;
    private final WalletConfig config;
    private final Instance<Flyway> schema;
    private final Instance<WalletDatabase> ownDatabase;
    private final SecureRandom random;
    private final Clock clock;

    BackupCommands(
            Config settings,
            WalletConfig config,
            Instance<Flyway> sqlite,
            @FlywayDataSource("postgresql") Instance<Flyway> postgresql,
            Instance<WalletDatabase> ownDatabase,
            SecureRandom random,
            Clock clock) {
        this.settings = settings;
        this.config = config;
        this.schema = config.postgresql().enabled() ? postgresql : sqlite;
        this.ownDatabase = ownDatabase;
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
        WalletDatabase database = runningDatabase();
        JdbcAuditStore entries = new JdbcAuditStore(database);
        AuditLog audit = new AuditLog(entries, random, clock);
        BackupFolder.Register register = new BackupFolder.Register() {
            @Override
            public void add(String name) {
                audit.add(ACTOR, BACKUP_STARTED, name);
            }

            @Override
            public boolean has(String name) {
                return entries.has(BACKUP_STARTED, name);
            }
        };
        Path file = new BackupFolder(command.place())
                .add(backups(database, audit), passphrase, register, clock.instant(), command.keep());
        out.println("Wrote and verified " + file + " (" + Files.size(file) + " bytes).");
    }

    /** Neither locks nor migrates, because the wallet may be running. */
    private WalletDatabase runningDatabase() throws IOException {
        if (!config.postgresql().enabled() && !Files.exists(config.dataDir().resolve("wallet.db"))) {
            throw new IOException(
                    "there is no wallet in " + config.dataDir().toAbsolutePath() + " (rensa.wallet.data-dir)");
        }
        Flyway flyway = schema.get();
        Schema.requireNotNewer(flyway, "the database is of a newer release: use the program of that release");
        if (flyway.info().pending().length > 0) {
            throw new IOException("no wallet of this release has run on the database: start one first");
        }
        return new WalletDatabase(flyway.getConfiguration().getDataSource());
    }

    private static Path chosenFile(Path place) throws IOException {
        return Files.isDirectory(place)
                ? new BackupFolder(place)
                        .newest()
                        .orElseThrow(() -> new IOException(place + " has no backup of a wallet"))
                : place;
    }

    private void restore(Path file, String passphrase, PrintStream out) throws IOException {
        try (InputStream content = Files.newInputStream(file)) {
            out.println("Restoring " + file + ".");
            WalletDatabase database = ownDatabase.get();
            AuditLog audit = new AuditLog(new JdbcAuditStore(database), random, clock);
            AtomicLong rows = new AtomicLong();
            try (Backups.Opened backup = backups(database, audit).open(content, passphrase)) {
                Archive.Restored restored = backup.restore(() -> {
                    if (rows.incrementAndGet() % ROWS_PER_REPORT == 0) {
                        out.println(rows + " rows");
                    }
                });
                audit.add(ACTOR, "backup-restored", restored.summary());
                out.println("Restored " + restored.summary() + ".");
                out.println(Backups.AFTER_RESTORE + ".");
            }
        }
    }

    private Backups backups(WalletDatabase database, AuditLog audit) throws IOException {
        Vault vault = new VaultOpener(settings, config, new JdbcVaultStore(database), audit, random, clock).open();
        if (vault.isLocked()) {
            throw new IOException("the vault is locked: give its passphrase as RENSA_WALLET_PASSPHRASE");
        }
        return new Backups(new JdbcArchive(database, () -> null), vault, random, clock);
    }
}
