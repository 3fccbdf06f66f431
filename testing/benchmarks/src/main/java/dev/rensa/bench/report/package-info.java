/** Figures, and the machine that they were measured on. */
@NullMarked
package dev.rensa.bench.report;

import org.jspecify.annotations.NullMarked;
