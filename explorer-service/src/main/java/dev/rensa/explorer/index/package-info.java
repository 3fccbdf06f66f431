/// The canonical chain, searchable: follows the best node block by block, through reorganisations.
///
/// **The index stores transactions as canonical bytes.** Each has one number for its position on the chain, and
/// there are three small indexes (id, sender, recipient). New rows go to the end of their tables. One column
/// per field would take a third more time to write. SQL queries from outside must extract fields with `substr`.
///
/// **Balances are calculated backwards from the present one**, over a limited number of entries. One row per
/// change of each account would double the amount of data written. About every 256th entry leaves a mark with the
/// balance, and the calculation of a past balance starts at the next mark.
///
/// **Lots follow from operations alone**, so the index keeps them without executing anything. It takes expired lots
/// out of each holder's sum with the first block of a day. Totals and statements of assets stay with the nodes.
///
/// **Holds follow from operations too.** A held amount is in no balance and no lot. The index keeps the open holds, so
/// it knows one whose beginning is pruned. Coins that a hold moves are found through `asset_party`, like assets.
/// What was on hold earlier is calculated backwards from the open holds.
///
/// **One transaction contains a whole step of the index**: removed blocks, added blocks and the new position.
/// After a kill the index is consistent, only shorter.
///
/// **Lifetime totals are stored in two halves of 32 bits.** All payments of a busy account may add up to more
/// than 64 bits hold, and SQLite would silently continue with floating-point numbers.
@NullMarked
package dev.rensa.explorer.index;

import org.jspecify.annotations.NullMarked;
