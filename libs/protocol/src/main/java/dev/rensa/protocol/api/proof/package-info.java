/// Proofs of state entries, as the node's API shows them.
@NullMarked
package dev.rensa.protocol.api.proof;

import org.jspecify.annotations.NullMarked;
