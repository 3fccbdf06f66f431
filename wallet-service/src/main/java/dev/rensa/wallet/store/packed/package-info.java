/// Keeps old final payments in a third of the space.
///
/// **Payments are written as rows, and packed later.** The rows of a payment, its events and its operations move into a
/// compressed segment with those of 15 other payments. A narrow row of fingerprints remains for lookups. Readers
/// ask the ordinary tables and the packed ones within one snapshot, and map both with the same code.
///
/// **A packed payment never changes.** An update first unpacks its segment, in the same transaction. That
/// restores the rows exactly, so reorganisations, resets and backups need no rules of their own. A segment names its
/// columns. A column that is added later is missing there, so it must permit NULL and have no default.
///
/// **Only the common case is packed:** final, on the current chain, and with operations that share asset,
/// counterparty and memo, as the lots of a sale do. Readers of every release take these three from the first operation.
/// Lines of payouts and transfers with replaced transactions stay, because other tables refer to them.
///
/// **Older versions are shut out while anything is packed.** They would miss idempotency keys and pay again. See
/// `PackingSwitch`.
@NullMarked
package dev.rensa.wallet.store.packed;

import org.jspecify.annotations.NullMarked;
