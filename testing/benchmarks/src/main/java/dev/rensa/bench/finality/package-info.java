/**
 * {@code finality} and {@code links}: validators under a load whose transactions are followed until they are final.
 *
 * <p>One driver feeds every {@code FinalChain}, so two programs get the same bytes in the same batches. It learns of
 * blocks from events, because polling would add its period to each time and take CPU time from the validators.
 */
@NullMarked
package dev.rensa.bench.finality;

import org.jspecify.annotations.NullMarked;
