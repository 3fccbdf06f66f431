/// The explorer's live events.
@NullMarked
package dev.rensa.explorer.api.live;

import org.jspecify.annotations.NullMarked;
