/** Distant, narrow and dying lines between the processes of tests and benchmarks. */
@NullMarked
package dev.rensa.network.line;

import org.jspecify.annotations.NullMarked;
