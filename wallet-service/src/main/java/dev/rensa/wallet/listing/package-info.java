/// Lists of sent and received payments, and their filters. `store.search` answers them.
@NullMarked
package dev.rensa.wallet.listing;

import org.jspecify.annotations.NullMarked;
