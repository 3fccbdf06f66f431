package dev.rensa.network.process;

import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Runs lines of a test with functions of the scripts, without {@code ./rensa} around them. */
public final class ScriptParts {

    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));

    private ScriptParts() {}

    /**
     * Runs lines to their end.
     *
     * @param home folder of the network, where the script is written too
     * @param parts names of files in {@code scripts/}, separated by spaces
     */
    public static RensaScript.Outcome run(Path home, String parts, String lines) throws IOException {
        String script = """
                #!/bin/bash
                set -eu
                root='%s' home='%s'
                for part in %s; do . "$root/scripts/$part.sh"; done
                %s
                """.formatted(ROOT, home, parts, lines);
        Path file = Files.writeString(home.resolve("script"), script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return RensaScript.at(file).run();
    }
}
