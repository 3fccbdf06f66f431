package dev.rensa.explorer.api.view;

import dev.rensa.protocol.api.PeersView.PeerView;
import java.util.List;

/**
 * The peers that one node has found in the same way.
 *
 * @param sources as in {@link PeerView#foundBy()}; empty if the peers have found the node
 */
public record FoundPeers(List<String> sources, List<NodeRef> nodes) {}
