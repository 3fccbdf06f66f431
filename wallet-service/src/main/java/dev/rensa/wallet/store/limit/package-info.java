/// The running sums of daily limits.
@NullMarked
package dev.rensa.wallet.store.limit;

import org.jspecify.annotations.NullMarked;
