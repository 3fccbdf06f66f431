/// Limits on rates, paces and the sizes of maps.
@NullMarked
package dev.rensa.service.limit;

import org.jspecify.annotations.NullMarked;
