package dev.rensa.explorer.tree;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;

/** Where reorganisations are kept. From any thread. */
public interface ReorganisationStore {

    /** Maximum number of records. The oldest are deleted. One reorganisation per minute reaches it in a week. */
    int MAX_KEPT = 10_000;

    /** Stores one, unless this node has one with the same time. */
    void add(Reorganisation reorganisation);

    /**
     * A page of a network's, newest first.
     *
     * @param timeMillis time of the last one of the previous page; {@link Long#MAX_VALUE} for the first page
     * @param nodeKey node of that one, for several nodes may change in the same moment
     */
    List<Reorganisation> before(BlockHash network, long timeMillis, String nodeKey, int limit);
}
