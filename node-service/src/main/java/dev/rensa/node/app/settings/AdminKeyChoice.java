package dev.rensa.node.app.settings;

import dev.rensa.protocol.text.HeaderKey;
import dev.rensa.service.output.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.jboss.logging.Logger;

/** Selects the key for administrative calls. */
final class AdminKeyChoice {

    private static final Logger LOG = Logger.getLogger(AdminKeyChoice.class);

    private AdminKeyChoice() {}

    /**
     * Takes {@code rensa.admin-key} or {@code rensa.admin-key-file}; empty if neither is set.
     *
     * @throws CannotStartException if both are set, or the file is empty or unreadable
     */
    static Optional<String> of(Optional<String> setting, Optional<Path> file) {
        Optional<String> key = setting.map(HeaderKey::of).filter(text -> !text.isBlank());
        if (key.isPresent() && file.isPresent()) {
            throw new CannotStartException("Both rensa.admin-key and rensa.admin-key-file are set: choose one.");
        }
        return file.map(AdminKeyChoice::read).or(() -> key);
    }

    private static String read(Path file) {
        try {
            String key = HeaderKey.ofFile(Files.readAllBytes(file));
            if (key.isEmpty()) {
                throw new CannotStartException("The file " + file + " (rensa.admin-key-file) is empty.");
            }
            return key;
        } catch (NoSuchFileException e) {
            // Followers share the settings of validators and have no file. Without any key, loopback would be open.
            LOG.infof("There is no file %s (rensa.admin-key-file), so this node refuses administrative calls", file);
            return UUID.randomUUID().toString();
        } catch (IOException e) {
            throw new CannotStartException(
                    "The file " + file + " (rensa.admin-key-file) cannot be read: " + FileErrors.describe(e) + ".");
        }
    }
}
