/// The list and the totals with which a till is closed.
///
/// **Every amount counts at the time of its block**, as it does in the statement and in the books. So a sale at
/// midnight can spend on one day and earn on the next.
///
/// **A job adds sales to hourly sums after they have ended.** A request reads these sums and the few sales that still
/// wait, so it is exact and writes nothing. Accepting a sale needs no further statement.
///
/// **A sale remembers what it has added.** When it changes, or the ledger loses its block, the difference is added.
@NullMarked
package dev.rensa.wallet.shop.sale.totals;

import org.jspecify.annotations.NullMarked;
