/// Limits on rates and paces.
@NullMarked
package dev.rensa.service.limit;

import org.jspecify.annotations.NullMarked;
