/// TLS on the connections between nodes.
@NullMarked
package dev.rensa.node.peer.tls;

import org.jspecify.annotations.NullMarked;
