/// What the API answers and the pages show.
@NullMarked
package dev.rensa.explorer.api.view;

import org.jspecify.annotations.NullMarked;
