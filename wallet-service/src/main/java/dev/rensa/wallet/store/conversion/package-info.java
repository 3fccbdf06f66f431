/// Converts the payments of releases up to 0.6, in a database or in a backup. No other package reads the old forms.
///
/// 1. `Conversion` checks the free space and the checksums of packed payments.
/// 2. Migration 89 ends the leases of old replicas, and renames the old tables. An older release then cannot pay, and
///    fails instead of showing an incomplete history.
/// 3. `OldTables` moves the payments in many transactions. After a kill, the next start goes on with the remaining
/// rows.
/// 4. Migration 90 builds the indexes. The wallet serves no request before that.
///
/// Later migrations run after step 4, so `FrozenRowWriter` writes only the columns that migration 89 has.
///
/// A restore imports an old backup into the renamed tables, and runs step 3 within its own transaction.
@NullMarked
package dev.rensa.wallet.store.conversion;

import org.jspecify.annotations.NullMarked;
