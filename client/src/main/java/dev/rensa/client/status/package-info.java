/** What {@code ./rensa status} says about the ledger. */
@NullMarked
package dev.rensa.client.status;

import org.jspecify.annotations.NullMarked;
