/// The client side of the node's API: finding nodes, calling them, and reading their event streams.
@NullMarked
package dev.rensa.service.node;

import org.jspecify.annotations.NullMarked;
