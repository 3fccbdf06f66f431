package dev.rensa.wallet.backup;

import dev.rensa.wallet.problem.WalletProblem;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Reads lines of limited length, because a small compressed file can expand to any size. */
final class BoundedLines implements Closeable {

    /** Longest line in characters: several times a row that holds the largest request. */
    static final int MAX_LENGTH = 1024 * 1024;

    private static final int BUFFER = 64 * 1024;

    private final Reader text;
    private final char[] buffer = new char[BUFFER];
    private int taken;
    private int filled;

    BoundedLines(Reader text) {
        this.text = text;
    }

    /**
     * The next line without its end; null when there is none.
     *
     * @throws BackupException if it is too long
     */
    @Nullable
    String next() throws IOException {
        StringBuilder line = new StringBuilder();
        if (!fill()) {
            return null;
        }
        while (fill()) {
            int end = taken;
            while (end < filled && buffer[end] != '\n') {
                end++;
            }
            line.append(buffer, taken, end - taken);
            if (line.length() > MAX_LENGTH) {
                throw new BackupException(
                        WalletProblem.BACKUP_DAMAGED, "a row in the backup is too long: nothing was restored");
            }
            taken = end;
            if (end < filled) {
                taken++;
                break;
            }
        }
        return line.toString();
    }

    /** Whether more input is available. */
    private boolean fill() throws IOException {
        if (taken == filled) {
            taken = 0;
            filled = Math.max(0, text.read(buffer));
        }
        return filled > 0;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
