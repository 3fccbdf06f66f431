package dev.rensa.service.secret;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jboss.logging.Logger;

/** Keeps {@code git add} from taking secrets. Call it before the secret is written. */
public final class GitIgnore {

    private static final Logger LOG = Logger.getLogger(GitIgnore.class);

    private GitIgnore() {}

    /** Adds a pattern for files of this folder to its {@code .gitignore}, and keeps what that file has. */
    public static void add(Path folder, String pattern) throws IOException {
        Path file = folder.resolve(".gitignore");
        if (Files.isSymbolicLink(file)) {
            throw new IOException("Git does not read a .gitignore that is a symbolic link");
        }
        String line = "/" + pattern;
        String present = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        if (present.lines().noneMatch(line::equals)) {
            String separator = present.isEmpty() || present.endsWith("\n") ? "" : "\n";
            Files.writeString(file, separator + line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    /**
     * Does the same only within a Git repository, so that the volumes of a server get no such file. A failure is only
     * logged, because it must not prevent a start or a backup.
     */
    public static void addInRepository(Path folder, String pattern) {
        try {
            for (Path above = folder.toRealPath(); above != null; above = above.getParent()) {
                if (Files.exists(above.resolve(".git"))) {
                    add(folder, pattern);
                    return;
                }
            }
        } catch (IOException e) {
            LOG.warnf("Do not commit %s in %s. It could not be added to the .gitignore there: %s", pattern, folder, e);
        }
    }
}
