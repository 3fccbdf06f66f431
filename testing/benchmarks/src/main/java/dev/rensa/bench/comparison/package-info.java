/**
 * (f, with {@code --peers}) Other programs under the same single requests as the node. Each runs alone, on loopback.
 *
 * <p>Their libraries only encode and hash. libsecp256k1 signs, because signing in Java would take longer than the run.
 */
@NullMarked
package dev.rensa.bench.comparison;

import org.jspecify.annotations.NullMarked;
