/// Entries and their events, balances at any moment, and statements that add up.
///
/// **The books follow from the blocks alone.** They know nothing of transfers, so they also contain payments that were
/// made elsewhere with the same keys. They have their own position in the chain and follow the blocks that the tracker
/// has accepted. Books that are missing are read again from block 0.
///
/// **One book is the coins of an account, or one of its lots.** Each entry stores the balance after it. A balance at
/// any moment therefore costs one lookup per book.
///
/// **What is on hold is a sum.** Only the entries of holds have the column `held`, and an index of their own.
///
/// **Expiry is in no block.** A lot counts until the end of its last day, and a statement derives that row. Once a
/// final
/// block has passed `book.ends_at`, `Announcer` counts the lot and stores the amount in `expired`, for lists and
/// events.
///
/// **An entry is its own event.** The column `event` has its number, so the log needs no copy. An announced entry that
/// the ledger loses moves to `gone_entry`. Its event stays readable there, and a second event takes it back.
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
