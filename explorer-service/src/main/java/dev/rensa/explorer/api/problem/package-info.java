/// The problem codes of the explorer.
@NullMarked
package dev.rensa.explorer.api.problem;

import org.jspecify.annotations.NullMarked;
