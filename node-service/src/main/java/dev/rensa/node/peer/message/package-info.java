/// The messages between nodes, their encodings and their frames (docs/internals/protocol-peers.md). No sockets.
@NullMarked
package dev.rensa.node.peer.message;

import org.jspecify.annotations.NullMarked;
