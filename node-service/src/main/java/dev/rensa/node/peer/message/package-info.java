/// The messages between nodes, their encodings and their frames (docs/reference/protocol-peers.md). No sockets.
@NullMarked
package dev.rensa.node.peer.message;

import org.jspecify.annotations.NullMarked;
