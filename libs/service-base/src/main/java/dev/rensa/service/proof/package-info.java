/// Proves what nodes say about blocks. Wallet and explorer read every node through a `ProvenReads`.
///
/// **Each answer is proven by itself.** A certificate proves its block and all ancestors, so a page needs one. Nothing
/// is stored. A restart, a second replica and a database that went back all begin with the genesis and the changes of
/// the validators. Only mined chains need all headers, because their work adds up.
///
/// **Each node has its own line of epochs.** A restore can take a change of the validators back. A node is refused
/// while another one has proven a change or a restore that it lacks. If both lack something, both are refused.
///
/// **A missing proof is not a false one.** A node that catches up has blocks before it has their certificate. It counts
/// with its last proven block, and fails only if it keeps calling itself ready.
@NullMarked
package dev.rensa.service.proof;

import org.jspecify.annotations.NullMarked;
