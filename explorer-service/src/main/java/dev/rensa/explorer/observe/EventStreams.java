package dev.rensa.explorer.observe;

import dev.rensa.service.node.NodeEventStream;
import java.util.Optional;

/**
 * A node's events in two streams, so that a flood of transactions holds up no block.
 *
 * @param chain blocks and reorganisations
 * @param transactions absent if not needed; a node without listeners does not create these events
 */
public record EventStreams(NodeEventStream chain, Optional<NodeEventStream> transactions) {}
