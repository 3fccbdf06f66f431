/** Whether validators keep their speed and their size during hours of traffic. */
@NullMarked
package dev.rensa.bench.soak;

import org.jspecify.annotations.NullMarked;
