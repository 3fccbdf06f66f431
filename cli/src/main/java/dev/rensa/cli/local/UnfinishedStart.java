package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Marks a folder whose genesis is still being made. Without the mark, it would look like the development network's. */
public record UnfinishedStart(NetworkHome home) {

    /** Takes the options that choose the network, such as {@code --quorum 4}. */
    public void begin(String options) throws IOException {
        DurableFiles.write(file(), options);
    }

    public void end() throws IOException {
        Files.deleteIfExists(file());
    }

    /** Refuses to start the folder as another kind of network. */
    public void requireNone() throws IOException {
        Optional<String> advice = advice();
        if (advice.isPresent()) {
            throw CommandFailure.refused("start-unfinished", advice.get());
        }
    }

    /** The options of the start that has not finished. */
    public Optional<String> options() throws IOException {
        return DurableFiles.readValue(file()).filter(_ -> !home.hasGenesis());
    }

    Optional<String> advice() throws IOException {
        return options()
                .map(options -> "The first start has not finished. Complete it with ./rensa up " + options
                        + ", or discard it with ./rensa reset.");
    }

    /** {@code scripts/cli.sh} writes this file too, before the first download or build. */
    private Path file() {
        return home.network().resolve("unfinished-start");
    }
}
