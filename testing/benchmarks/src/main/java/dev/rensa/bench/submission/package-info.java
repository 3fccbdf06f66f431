/** {@code submission}: single requests to one of four validators. */
@NullMarked
package dev.rensa.bench.submission;

import org.jspecify.annotations.NullMarked;
