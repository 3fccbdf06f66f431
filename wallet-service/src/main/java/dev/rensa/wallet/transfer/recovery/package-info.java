/// The recovery phase, in which the wallet compares its database with the ledger.
///
/// **Requests are stored during the phase, and signed afterwards.** `RecoveryNeed` says which work waits for which
/// part of the phase, and each route declares its needs with `RecoveryNeeds`.
///
/// **An account may sign its next nonce early.** An idle network makes no block that could end the phase. The next
/// nonce is safe, because any payment of that account in an unread block has used this nonce.
@NullMarked
package dev.rensa.wallet.transfer.recovery;

import org.jspecify.annotations.NullMarked;
