/// A connected peer as the node's logic sees it. The transport and the simulation both implement these interfaces.
@NullMarked
package dev.rensa.node.peer.link;

import org.jspecify.annotations.NullMarked;
