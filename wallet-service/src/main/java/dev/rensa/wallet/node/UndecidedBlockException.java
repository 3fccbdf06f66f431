package dev.rensa.wallet.node;

import dev.rensa.service.node.NodeUnavailableException;
import java.io.Serial;

/** Only a node that does not answer can tell whether an old block is on the chain. The other nodes work. */
public final class UndecidedBlockException extends NodeUnavailableException {

    @Serial
    private static final long serialVersionUID = 1L;

    UndecidedBlockException(long height) {
        super("block " + height + " is deleted on the nodes that answer, and may have been lost in a restore."
                + " Start the other nodes, or remove them from the settings");
    }
}
