package dev.rensa.node.gossip;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.service.limit.BoundedMap;
import java.util.Map;

/**
 * Records when blocks were first announced, to measure how long it takes until they are connected. Writer thread only.
 */
public final class BlockAnnouncementTimes {

    /** Blocks that are remembered; what is first seen while catching up is not measured for long. */
    static final int MAX_BLOCKS = 64;

    private final Map<BlockHash, Long> firstSeenMillis = BoundedMap.fifo(MAX_BLOCKS);
    private final RelayListener listener;

    public BlockAnnouncementTimes(RelayListener listener) {
        this.listener = listener;
    }

    public void seen(BlockHash block, long nowMillis) {
        firstSeenMillis.putIfAbsent(block, nowMillis);
    }

    public void connected(BlockHash block, long nowMillis) {
        Long seen = firstSeenMillis.remove(block);
        if (seen != null) {
            listener.blockPropagated(Math.max(0, nowMillis - seen));
        }
    }
}
