/** How long a customer waits at a till. */
@NullMarked
package dev.rensa.bench.till;

import org.jspecify.annotations.NullMarked;
