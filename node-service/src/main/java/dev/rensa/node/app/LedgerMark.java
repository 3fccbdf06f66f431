package dev.rensa.node.app;

import dev.rensa.node.chain.ChainView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.logging.Logger;

/**
 * A file beside the chain, which says that this node has had blocks of a network. It outlasts a chain that was deleted
 * or put aside.
 */
final class LedgerMark {

    private final Path file;
    private final ChainView chain;

    LedgerMark(Path dataDirectory, ChainView chain) {
        // An empty file cannot be written in part.
        this.file = dataDirectory.resolve(
                "ledger-seen-" + chain.networkHash().toHex().substring(0, 12));
        this.chain = chain;
    }

    boolean isSet() {
        return Files.exists(file);
    }

    /** Sets the mark once the chain has a block. From any thread. */
    void update() {
        if (chain.head().height() > 0 && !isSet()) {
            try {
                Files.write(file, new byte[0]);
            } catch (IOException e) {
                Logger.getLogger(LedgerMark.class).warnf("The file %s cannot be written: %s", file, e);
            }
        }
    }
}
