/** {@code start}: start time and memory of the services. */
@NullMarked
package dev.rensa.bench.start;

import org.jspecify.annotations.NullMarked;
