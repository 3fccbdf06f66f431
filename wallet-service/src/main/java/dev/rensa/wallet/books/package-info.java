/// Balances at any moment, and statements that add up.
///
/// **The books follow from the blocks alone.** They know nothing of transfers, so they also contain payments that were
/// made elsewhere with the same keys. They have their own position in the chain and follow the blocks that the tracker
/// has accepted. Books that are missing, as after an upgrade or a restore, are read again from block 0.
///
/// **One book is the coins of an account, or one of its lots.** Each entry stores the balance after it. A balance at
/// any moment therefore costs one lookup per book.
///
/// **Expiry is not stored.** A lot counts until the end of its last day, and a statement derives that row. No block has
/// to search for lots that expire.
///
/// **A block counts at the highest time that it or an earlier block has.** The times of mined blocks can go back. With
/// this rule every period is a run of consecutive blocks, and the balance at its end is one that the chain really had.
///
/// **An account that comes later has no figures until older blocks are read for it.** Generated keys have no past.
/// Neither has an account without coins and nonce, because only its own transactions can take coins from it.
///
/// **Any replica may write.** A write succeeds only if no other one came after the read that it is based on.
@NullMarked
package dev.rensa.wallet.books;

import org.jspecify.annotations.NullMarked;
