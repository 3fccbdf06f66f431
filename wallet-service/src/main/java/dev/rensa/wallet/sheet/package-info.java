/// Tables of payments as people and spreadsheets save them.
///
/// **A table is read only if its meaning is certain.** Payments cannot be taken back, so everything else is refused
/// with the line and the remedy. A column that nothing reads is accepted only where a preview names it.
/// The page and the command line send their tables here, and pay the rows that they have shown. A workbook becomes a
/// text first, so that it needs no rules of its own.
@NullMarked
package dev.rensa.wallet.sheet;

import org.jspecify.annotations.NullMarked;
