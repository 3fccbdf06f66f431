/// The refunds that blocks contain, by sale. They are rows of their own, because final transfers are packed.
@NullMarked
package dev.rensa.wallet.store.refund;

import org.jspecify.annotations.NullMarked;
