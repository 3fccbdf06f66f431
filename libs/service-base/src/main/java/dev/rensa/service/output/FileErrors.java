package dev.rensa.service.output;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/** Says why a file cannot be used. The JDK's message for the usual causes is only the file's name. */
public final class FileErrors {

    private FileErrors() {}

    /** A clause without a full stop. */
    public static String describe(IOException e) {
        return switch (e) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "this user may not use " + denied.getFile();
            case FileAlreadyExistsException taken -> taken.getFile() + " is a file, but a folder is needed";
            default -> String.valueOf(e.getMessage());
        };
    }
}
