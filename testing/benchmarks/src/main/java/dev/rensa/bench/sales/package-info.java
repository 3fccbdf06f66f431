/** Parts t and w: what a shop gets from the ledger's speed, when many customers spend or buy points through the wallet. */
@NullMarked
package dev.rensa.bench.sales;

import org.jspecify.annotations.NullMarked;
