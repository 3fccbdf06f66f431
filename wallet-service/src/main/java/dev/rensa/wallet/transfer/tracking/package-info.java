/// Follows the chain, and tells the writer what became of each transfer.
///
/// **Blocks of a quorum network are read when a node announces them** (`BlockListener`). Such a block costs one
/// commit, in which its transfers become mined and final. Only a large one also costs a request.
/// Everything else stays in the tracker's
/// rounds, once a second: forks, resets, stalled transfers, and blocks that no event named.
///
/// **A final transfer can be reopened.** After a reorganisation deeper than the configured confirmations, the wallet
/// returns the transfer to `submitted` and submits the same bytes again.
///
/// **On a quorum network, the default deadline of coins is a time** (`OverdueTransfers`). The signed height is one
/// that the chain cannot reach earlier, and the wallet cancels the transfer afterwards. The clock only starts that
/// cancellation. The chain ends the transfer, so a wrong clock never makes `expired` untrue. Signing short heights
/// again and again would not work, because an idle chain does not pass even those.
///
/// **Assets use the same states.** An `Order` is either coins or operations on assets. The ledger can refuse
/// operations that were valid, and accept them again later. `AssetReview` therefore replaces their transaction at its
/// nonce, and the transfer fails only when that nonce is used. The lines of a payout share transfers, so a transaction
/// is stored once.
///
/// **Transfers that a replica takes over are compared with the chain first.** The former replica may have failed
/// before it read the latest blocks. The account's last final transfers are compared too (`LostTransferCheck`).
@NullMarked
package dev.rensa.wallet.transfer.tracking;

import org.jspecify.annotations.NullMarked;
