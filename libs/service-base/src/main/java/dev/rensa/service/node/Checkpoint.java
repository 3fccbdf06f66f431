package dev.rensa.service.node;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StatePages;
import java.util.List;

/**
 * The state after a block, as one node offers it. A service that cannot get older blocks begins there. A node keeps such
 * a state for at least one checkpoint interval.
 *
 * @param committing the header that commits to the state, one interval later
 */
public record Checkpoint(RemoteNode node, long height, BlockHeader committing) {

    /** Pages have about 1 MiB. A node that sends more of them is lying. */
    private static final int MAX_PAGES = 16_384;

    /** The height of the newest state that a chain commits to; 0 or less if there is none after the genesis. */
    public static long newestHeight(long interval, long tipHeight) {
        return tipHeight - tipHeight % interval - interval;
    }

    /** Takes the entries of a state, page by page. */
    public interface Pages<E extends Exception> {
        void accept(List<StateEntry> page) throws E;
    }

    /**
     * Downloads all entries. They are proven only when this method returns.
     *
     * @throws NodeUnavailableException if the node lacks the state, or sends another one
     */
    public <E extends Exception> void read(Pages<E> pages) throws E {
        StatePages state = new StatePages(committing.stateRoot());
        try {
            for (int count = 0; count <= MAX_PAGES; count++) {
                byte[] page = node.statePage(height, state.lastKey()).orElseThrow(() -> failure("is not kept"));
                if (page.length == 0) {
                    state.finish();
                    return;
                }
                pages.accept(state.read(page));
            }
        } catch (MalformedException e) {
            throw new NodeUnavailableException(
                    "a node sent a wrong state of block " + height + ": " + e.getMessage(), e);
        }
        throw failure("is too large");
    }

    private NodeUnavailableException failure(String why) {
        return new NodeUnavailableException("the node's state after block " + height + " " + why);
    }
}
