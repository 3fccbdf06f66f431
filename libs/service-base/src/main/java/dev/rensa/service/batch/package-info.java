/// Calls that concurrent requests share.
@NullMarked
package dev.rensa.service.batch;

import org.jspecify.annotations.NullMarked;
