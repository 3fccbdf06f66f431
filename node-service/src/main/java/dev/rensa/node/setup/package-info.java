/// Commands of the node's program that make a network of one's own. They need no data directory.
///
/// **The accounts of another network are computed from its blocks.** The API returns only single accounts. Balances
/// follow from the blocks, so the copy needs only the node's HTTP port. Nonces start at zero again. That is safe
/// because a transaction contains its network id, so old transactions are invalid in the new network.
///
/// **A large genesis reaches a cluster in several ConfigMaps.** A million accounts need about 45 of them. Unlike a
/// download or a shared volume, they need no other service, and they are still there after all volumes are lost.
@NullMarked
package dev.rensa.node.setup;

import org.jspecify.annotations.NullMarked;
