/// Which headers are final: certificates, epochs and trust anchors. Followers and offline checks need only this part of
/// the consensus.
@NullMarked
package dev.rensa.node.quorum.finality;

import org.jspecify.annotations.NullMarked;
