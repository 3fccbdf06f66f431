/// Commands of the node's program that make a network of one's own, and that verify receipts. They need no data
/// directory.
///
/// **The accounts of another network are computed from its blocks.** The API returns only single accounts. Balances
/// follow from the blocks, so the copy needs only the node's HTTP port. Nonces start at zero again. That is safe
/// because a transaction contains its network id, so old transactions are invalid in the new network.
@NullMarked
package dev.rensa.node.setup;

import org.jspecify.annotations.NullMarked;
