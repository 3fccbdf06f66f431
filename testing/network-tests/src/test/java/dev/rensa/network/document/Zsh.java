package dev.rensa.network.document;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The default shell of macOS. Unlike a script, pasted lines have no comments there. */
final class Zsh {

    /** Reads standard input as pasted lines, without the user's settings, and leaves the terminal alone. */
    static final List<String> INTERACTIVE =
            List.of("PS1=", "PS2=", "zsh", "-fis", "+o", "monitor", "+o", "zle", "+o", "promptsp", "+o", "promptcr");

    private Zsh() {}

    static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(":", -1)).anyMatch(it -> Files.isExecutable(Path.of(it, "zsh")));
    }
}
