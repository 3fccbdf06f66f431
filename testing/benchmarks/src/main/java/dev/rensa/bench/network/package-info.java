/** A network of validators as its operators would create it. */
@NullMarked
package dev.rensa.bench.network;

import org.jspecify.annotations.NullMarked;
