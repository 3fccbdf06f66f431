/// Lets the shop write in the commits of the stores, which do not know it.
@NullMarked
package dev.rensa.wallet.store.listener;

import org.jspecify.annotations.NullMarked;
