/// Receipts: documents that prove offline that a payment is final (docs/internals/protocol.md, section 12).
///
/// **Verifying a receipt needs only the genesis document.** A receipt contains the transaction, the headers up to a
/// certificate, and one certified header for each change of the validators. Each vote names its validator set, so a
/// header that only proposed a change cannot be presented as one that decided it.
///
/// **The genesis document cannot expose former validators.** Their keys can sign a receipt of their own epoch at any
/// later time. A verifier who doubts them names a recent epoch or a block that it trusts.
///
/// **An asset's id is the hash of its definition.** A receipt can therefore show symbol and decimals without a state.
///
/// **A receipt has no field that is not verified.** Tools may format its JSON, but an additional or repeated field
/// makes it invalid. Its apparent content therefore cannot be changed.
@NullMarked
package dev.rensa.protocol.receipt;

import org.jspecify.annotations.NullMarked;
