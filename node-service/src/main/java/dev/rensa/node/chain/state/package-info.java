/// The stored state entries, their roots, and the state at earlier checkpoints.
@NullMarked
package dev.rensa.node.chain.state;

import org.jspecify.annotations.NullMarked;
