package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.NodeEvent;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.service.node.ProofSource;
import dev.rensa.service.node.RestNode;
import dev.rensa.wallet.node.Node;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The blocks that have come with the events of one node, until the tracker's next step. Thread-safe. */
final class PushedBlocks {

    /** The tracker asks for further ones, and gets many with one request. */
    private static final int MAX_BLOCKS = 16;

    /** An honest node sends a fifth of this at most. */
    private static final int MAX_CHARACTERS = 100_000;

    private final Node node;
    private final Map<Long, ProofSource.CertifiedPage> pages = new HashMap<>();

    PushedBlocks(Node node) {
        this.node = node;
    }

    void add(NodeEvent.BlockConnected event) {
        String text = event.certified();
        if (text != null && text.length() <= MAX_CHARACTERS) {
            decode(text).filter(page -> page.blocks().size() == 1).ifPresent(page -> keep(event.height(), page));
        }
    }

    /** Runs a reader with the blocks so far, and forgets them. */
    void use(Runnable reader) {
        node.withPushed(take(), reader);
    }

    /** The tracker asks for a block that cannot be read here. */
    private static Optional<ProofSource.CertifiedPage> decode(String text) {
        try {
            return Optional.of(RestNode.readCertified(Base64.getDecoder().decode(text)));
        } catch (MalformedException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private synchronized void keep(long height, ProofSource.CertifiedPage page) {
        if (pages.size() < MAX_BLOCKS) {
            pages.put(height, page);
        }
    }

    private synchronized Map<Long, ProofSource.CertifiedPage> take() {
        Map<Long, ProofSource.CertifiedPage> taken = Map.copyOf(pages);
        pages.clear();
        return taken;
    }
}
