/// Tables of payments as people and spreadsheets save them.
///
/// **A table is read only if its meaning is certain.** Payments cannot be taken back, so everything else is refused
/// with the line and the remedy. A column that nothing reads is accepted only where a preview names it.
/// The page shows a table before it pays and reads it by the same rules; both readers are
/// tested with `payouts.json`. A workbook becomes a text first, so that it needs no rules of its own.
@NullMarked
package dev.rensa.wallet.sheet;

import org.jspecify.annotations.NullMarked;
