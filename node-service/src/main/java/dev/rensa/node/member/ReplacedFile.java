package dev.rensa.node.member;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces a small file whole or not at all, also in a power cut. */
final class ReplacedFile {

    private ReplacedFile() {}

    static void write(Path file, String text) throws IOException {
        Path aside = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        sync(aside);
        Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.resolveSibling("."));
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
