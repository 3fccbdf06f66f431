package dev.rensa.wallet.node;

import dev.rensa.protocol.crypto.BlockHash;
import org.jspecify.annotations.Nullable;

/**
 * Which networks the wallet serves, and which nodes it believes.
 *
 * @param production refuse the development genesis
 * @param pinnedNetwork the only network that is served; any, when absent
 * @param hasValidBlocks whether {@code rensa.wallet.valid-blocks} is set, which suits only a network that mines
 * @param mayLoseCommits whether the database confirms commits before they are on its disk
 */
public record NodesPolicy(
        boolean production,
        @Nullable BlockHash pinnedNetwork,
        OwnNodes own,
        boolean hasValidBlocks,
        boolean mayLoseCommits) {

    /** For a database that keeps its commits. */
    public NodesPolicy(boolean production, @Nullable BlockHash pinnedNetwork, OwnNodes own, boolean hasValidBlocks) {
        this(production, pinnedNetwork, own, hasValidBlocks, false);
    }
}
