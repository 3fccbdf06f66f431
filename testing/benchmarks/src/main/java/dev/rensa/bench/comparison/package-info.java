/** {@code --peers}: CometBFT under the same loads as Rensa. It runs after Rensa, on loopback. */
@NullMarked
package dev.rensa.bench.comparison;

import org.jspecify.annotations.NullMarked;
