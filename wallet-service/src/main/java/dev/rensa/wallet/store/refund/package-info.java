/// The refunds that blocks contain, by sale.
@NullMarked
package dev.rensa.wallet.store.refund;

import org.jspecify.annotations.NullMarked;
