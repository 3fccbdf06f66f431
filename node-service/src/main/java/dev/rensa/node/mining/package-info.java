/// Block templates and the search for a nonce.
///
/// **Transactions are selected with the rules and the time of the template.** Validators apply the block with the
/// same values, so a day that ends in between cannot make it invalid.
///
/// **The hash rate is limited.** The default is 20,000 hashes per second, so three nodes use a small part of
/// one laptop core. `POST /mine` ignores the limit, because a caller waits for the result.
///
/// **The reward goes to the account of the node's key** unless another account is configured. A new network
/// needs no wallet to start.
///
/// **The miner does not wait for the writer thread.** It continues with its template until the next one is
/// ready, and its requests go before those of peers and clients. The writer only selects the transactions. The
/// miner computes the Merkle root, and the block keeps it, so connecting the block does not compute it again. A
/// full template is not replaced for transactions that would not fit.
@NullMarked
package dev.rensa.node.mining;

import org.jspecify.annotations.NullMarked;
