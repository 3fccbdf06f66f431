package dev.rensa.cli.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The end of a service's log, to be shown to a person. */
public record LogTail(List<String> lines) {

    private static final int READ_BYTES = 64 << 10;
    private static final int SHOWN_LINES = 20;
    private static final Pattern ERROR_LEVEL = Pattern.compile("[ \"](ERROR|FATAL)[ \"]|^Terminating due to ");

    /** A log that cannot be read has no lines. */
    public static LogTail of(Path log) {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - READ_BYTES));
            String text = new String(in.readNBytes(READ_BYTES), StandardCharsets.UTF_8);
            return new LogTail(text.replace("\t", "    ").lines().toList());
        } catch (IOException _) {
            return new LogTail(List.of());
        }
    }

    Optional<String> lastLine() {
        return lines.reversed().stream().findFirst();
    }

    Optional<String> lastError() {
        return lines.reversed().stream().filter(ERROR_LEVEL.asPredicate()).findFirst();
    }

    /** The last error with what follows it, or the last lines of a log without errors. */
    List<String> reasonOfEnd() {
        int first = lastError().map(lines::lastIndexOf).orElse(Math.max(0, lines.size() - SHOWN_LINES));
        return lines.subList(first, Math.min(lines.size(), first + SHOWN_LINES));
    }
}
