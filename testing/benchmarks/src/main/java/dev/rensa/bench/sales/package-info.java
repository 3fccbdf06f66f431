/** Part t: what a shop gets from the ledger's speed, when many customers spend points through the wallet. */
@NullMarked
package dev.rensa.bench.sales;

import org.jspecify.annotations.NullMarked;
