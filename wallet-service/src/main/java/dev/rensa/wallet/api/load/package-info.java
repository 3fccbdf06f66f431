/** What the wallet does when requests arrive faster than it can work. */
@NullMarked
package dev.rensa.wallet.api.load;

import org.jspecify.annotations.NullMarked;
