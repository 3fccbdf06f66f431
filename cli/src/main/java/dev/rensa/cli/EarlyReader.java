package dev.rensa.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/** Decides whether a reader such as {@code head} may leave a command's output unread, without a failure. */
final class EarlyReader {

    /** The last words of the commands that change nothing, and show no secret. */
    private static final Set<String> READING = Set.of(
            "address",
            "balance",
            "completion",
            "history",
            "list",
            "logs",
            "receipt",
            "sales",
            "show",
            "statement",
            "status");

    /** The bits of a file's mode that give its type, and their value for a pipe (inode(7)). */
    private static final int FILE_TYPE = 0xF000;

    private static final int PIPE = 0x1000;

    private EarlyReader() {}

    static boolean onlyReads(ParseResult command) {
        ParseResult inner = command.subcommand();
        return command.isUsageHelpRequested()
                || (inner == null ? READING.contains(command.commandSpec().name()) : onlyReads(inner));
    }

    /** A pipe refuses output only if its reader has ended. A file refuses it if the disk is full, which is a loss. */
    static boolean isOutputAPipe() {
        try {
            return Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") instanceof Integer mode
                    && (mode & FILE_TYPE) == PIPE;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }
}
