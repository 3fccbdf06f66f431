/// Threads that repeat their work.
@NullMarked
package dev.rensa.service.loop;

import org.jspecify.annotations.NullMarked;
