/// The entries of the state, the commitment to all of them (docs/internals/protocol.md §6), and proofs of single
/// accounts.
///
/// **Why block 0 has no state root.** A header commits to the accounts one checkpoint interval earlier, which
/// does not exist for block 0. The genesis hash commits to the first allocations anyway.
@NullMarked
package dev.rensa.protocol.state;

import org.jspecify.annotations.NullMarked;
