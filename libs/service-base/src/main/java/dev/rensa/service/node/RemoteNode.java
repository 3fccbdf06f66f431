package dev.rensa.service.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import java.util.Optional;

/**
 * The calls to one node that every service needs. Each call blocks for a bounded time. It throws
 * {@link NodeUnavailableException} if there is no response or an invalid one, and never another exception. Thread-safe.
 */
public interface RemoteNode extends AutoCloseable {

    StatusView status();

    Genesis genesis();

    /** An account at the node's tip, and after its pending transactions. */
    AccountView account(String address);

    /** Fee estimates by urgency. */
    FeesView fees();

    /**
     * The hash of the canonical block at a height; empty above the tip.
     *
     * @throws BelowBaseException if the node has deleted that header, or never had it
     */
    Optional<BlockHash> hashAt(long height);

    /**
     * A page for {@link Checkpoint}, without bytes after the last one. Empty if the node does not offer that state.
     *
     * @param after the last key of the page before; no bytes for the first page
     */
    default Optional<byte[]> statePage(long height, byte[] after) {
        return Optional.empty();
    }

    /** Releases the connections. Later calls fail. */
    @Override
    default void close() {}
}
