/// The tables of cards, sales and recoveries.
@NullMarked
package dev.rensa.wallet.store.till;

import org.jspecify.annotations.NullMarked;
