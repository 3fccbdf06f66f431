/// The tables of cards, sales and recoveries.
@NullMarked
package dev.rensa.wallet.shop.store;

import org.jspecify.annotations.NullMarked;
