/** Immutable parts of requests. Each method that sets something returns a copy. */
@NullMarked
package dev.rensa.client.request;

import org.jspecify.annotations.NullMarked;
