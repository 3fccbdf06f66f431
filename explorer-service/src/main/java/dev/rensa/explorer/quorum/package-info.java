/// What the nodes of a quorum network say about its validators, merged.
///
/// **No node sees everything.** Each collects the votes that reach it first, is connected to some
/// validators, and keeps the evidence that it saw. The figures of the chain come from the node with the
/// newest final block. Connections, votes and evidence come from all nodes.
@NullMarked
package dev.rensa.explorer.quorum;

import org.jspecify.annotations.NullMarked;
