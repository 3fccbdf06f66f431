/// Follows the chain, and tells the writer what became of each transfer. The parent package explains the design.
@NullMarked
package dev.rensa.wallet.transfer.tracking;

import org.jspecify.annotations.NullMarked;
