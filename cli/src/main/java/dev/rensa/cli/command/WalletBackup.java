package dev.rensa.cli.command;

import dev.rensa.cli.session.BackupCalls;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.json.JsonObject;
import dev.rensa.host.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Backs up and restores a wallet service: that of {@code ./rensa up} with its program, and any other through its API. */
final class WalletBackup {

    /** The wallet's program does not choose among these names, because nothing proves that two downloads are of the same wallet. */
    private static final DateTimeFormatter DOWNLOAD_NAME = DateTimeFormatter.ofPattern(
                    "'wallet-'uuuuMMdd'T'HHmmss.SSS'Z.download.backup'")
            .withZone(ZoneOffset.UTC);

    private static final int MIN_PASSPHRASE_LENGTH = 8;
    private static final int MAX_PASSPHRASE_BYTES = 8_192;

    private final WalletSession session;
    private final Terminal terminal;
    private final String passphrase;

    WalletBackup(Path passphraseFile, WalletSession session) {
        this.session = session;
        this.terminal = session.terminal();
        // The wallet's program reads the file in this way, and existing backups depend on that.
        this.passphrase = new String(
                        UserFiles.read(passphraseFile, MAX_PASSPHRASE_BYTES, terminal), StandardCharsets.UTF_8)
                .replaceFirst("\\r?\\n\\z", "");
        if (passphrase.length() < MIN_PASSPHRASE_LENGTH || passphrase.contains("\uFFFD")) {
            throw CommandFailure.usage("The passphrase in " + passphraseFile + " must be UTF-8 text of at least "
                    + MIN_PASSPHRASE_LENGTH + " characters.");
        }
    }

    void addTo(Path folder, @Nullable Integer keep) throws IOException {
        if (folder.toString().isEmpty() || Files.isRegularFile(folder)) {
            throw CommandFailure.usage(
                    "'" + folder + "' is not a folder. Name a folder, to which the command adds a file.");
        }
        if (keep != null && (keep < 1 || !session.isLocal())) {
            throw CommandFailure.usage("--keep takes a number from 1, and works only for the wallet of ./rensa up.");
        }
        try (var _ = terminal.progress("Writing the backup")) {
            if (session.isLocal()) {
                session.localProgram().backUp(folder, passphrase, keep == null ? Integer.MAX_VALUE : keep);
            } else {
                download(folder);
            }
        }
    }

    /** Comes before the passphrase is read, which a person may have to type. */
    static void requireReadable(Path place) {
        if (place.toString().isEmpty() || !Files.isReadable(place)) {
            throw CommandFailure.usage("The backup '" + place + "' does not exist, or you may not read it.");
        }
    }

    void restore(Path place) throws IOException {
        try (var _ = terminal.progress("Restoring the wallet")) {
            if (session.isLocal()) {
                session.localProgram().restore(place, passphrase);
            } else {
                upload(place);
            }
        }
    }

    private void download(Path folder) throws IOException {
        BackupCalls wallet = BackupCalls.connect(session);
        Path file = Files.createDirectories(folder).resolve(DOWNLOAD_NAME.format(Instant.now()));
        try (AtomicFile next = new AtomicFile(file, "." + UUID.randomUUID() + ".part")) {
            next.makeSecret();
            // Ctrl+C ends the program without closing the draft.
            next.draft().toFile().deleteOnExit();
            wallet.download(next.draft(), passphrase);
            next.commit();
        }
        UserFiles.hideFromGit(file);
        terminal.say("Wrote " + file + " (" + Files.size(file) + " bytes).");
        terminal.result(JsonObject.EMPTY.with("file", file.toString()).with("bytes", Files.size(file)));
    }

    private void upload(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.usage(file + " is not a file. Name the backup's file for a wallet that has a URL.");
        }
        JsonObject restored = BackupCalls.connect(session).restore(file, passphrase);
        terminal.say("Restored " + Display.count(restored.number("wallets"), "wallet") + " and "
                + Display.count(restored.number("transfers"), "transfer") + ".");
        terminal.say(Display.sentence(restored.text("warning")));
        terminal.result(restored);
    }
}
