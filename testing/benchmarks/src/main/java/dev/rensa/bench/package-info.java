/** {@code ./rensa bench}: the figures of the manual, and the comparison with CometBFT. */
@NullMarked
package dev.rensa.bench;

import org.jspecify.annotations.NullMarked;
