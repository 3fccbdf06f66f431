/// Payments and mining rewards to the accounts of this wallet, by the blocks that contain them.
///
/// **Received payments are written in the same transaction as the block that contains them**, by the one
/// replica that follows the chain. None is stored twice, and a kill loses none. A replica that takes over
/// continues from the stored list of blocks. Payments in abandoned blocks are marked as undone and kept,
/// because clients that were notified of them must learn that they are gone.
///
/// **Payments and transfers share one sequence of events**, so one cursor, one stream and one webhook report
/// both.
///
/// **Coins that a take pays are received coins, and one listener hears of them once.** The take is an event too: a
/// transfer of the payee, and a received operation of the payer. A listener that selects this event credits the coins
/// from it, and a transfer has no id by which it could recognise them. So it gets no event `received` for them.
@NullMarked
package dev.rensa.wallet.received;

import org.jspecify.annotations.NullMarked;
