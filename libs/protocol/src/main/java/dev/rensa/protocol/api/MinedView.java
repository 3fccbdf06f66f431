package dev.rensa.protocol.api;

import java.util.List;

/**
 * The mined blocks.
 *
 * @param blocks in the order of their heights
 */
public record MinedView(List<MinedBlockView> blocks) {

    /** One mined block. */
    public record MinedBlockView(long height, String hash, int transactionCount) {}
}
