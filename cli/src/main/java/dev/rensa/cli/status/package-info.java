/** What {@code ./rensa status} says about the ledger. */
@NullMarked
package dev.rensa.cli.status;

import org.jspecify.annotations.NullMarked;
