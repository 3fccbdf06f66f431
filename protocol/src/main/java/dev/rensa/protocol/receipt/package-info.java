/// Receipts: documents that prove offline that a payment is final (docs/protocol.md, section 12).
///
/// **Verifying a receipt needs only the genesis document.** A receipt contains the transaction, the headers up to a
/// certificate, and one certified header for each change of the validators. Each vote names its validator set, so a
/// header that only proposed a change cannot be presented as one that decided it.
///
/// **A receipt has one canonical form.** Any other byte, even a space, makes it invalid. Its apparent content therefore
/// cannot be changed.
@NullMarked
package dev.rensa.protocol.receipt;

import org.jspecify.annotations.NullMarked;
