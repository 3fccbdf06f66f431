/** Load generators. */
@NullMarked
package dev.rensa.bench.load;

import org.jspecify.annotations.NullMarked;
